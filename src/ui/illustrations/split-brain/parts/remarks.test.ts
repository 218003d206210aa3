import { expect, test } from "vitest";
import { remarksOnDisk } from "./remarks.ts";

test("Alice doesn't comment on an overwrite while she's still waiting for her reply", () => {
  const remarks = (outcome: "ok" | null) =>
    remarksOnDisk({
      erased: { photo: "Beach", epoch: 2, client: "c2" },
      blocks: [],
      uploads: { c1: { photo: "Wedding", outcome } },
    });
  expect(remarks(null)).toEqual([null, "My beach!"]);
  expect(remarks("ok")).toEqual(["What beach?", "My beach!"]);
});
