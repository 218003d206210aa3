import { expect, test } from "vitest";
import { checksOf } from "./CommitCheck.tsx";

const ANN = { by: "ann", kind: "commit", text: "commit" } as const;

test("a snapshot skips the row that Bob only read", () => {
  const steps = [ANN, { ...ANN, by: "bob" }];
  expect(checksOf({ table: "on call", level: "Snapshot", steps })?.rows[0]).toEqual([
    "ann",
    "not checked",
  ]);
});

test("repeatable read's finding appears at Bob's abort and outlasts his retry", () => {
  const ward = { table: "on call", level: "Repeatable read" } as const;
  const steps = [ANN, { by: "bob", kind: "abort", text: "abort" }, { ...ANN, by: "bob" }] as const;
  expect(checksOf({ ...ward, steps: [ANN] })).toBeNull();
  expect(checksOf({ ...ward, steps })?.rows[0]).toEqual(["ann", "changed!"]);
});
