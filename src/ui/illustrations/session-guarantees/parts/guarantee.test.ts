import { expect, test } from "vitest";
import { guaranteeFor } from "./guarantee.ts";

const ALL = ["read-your-writes", "monotonic-reads", "monotonic-writes", "writes-follow-reads"];

test.each([
  ["read", "c1", "Read your writes"],
  ["read", "c2", "Monotonic reads"],
  ["write", "c1", "Monotonic writes"],
  ["write", "c2", "Writes follow reads"],
])("c1's %s needs a write by %s because of “%s”", (f, author, name) => {
  expect(guaranteeFor({ client: "c1", f }, author, ALL)).toBe(name);
});

test("a client's own write can be on its read vector", () => {
  expect(guaranteeFor({ client: "c1", f: "read" }, "c1", ["monotonic-reads"])).toBe(
    "Monotonic reads",
  );
});
