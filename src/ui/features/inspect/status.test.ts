import { expect, test } from "vitest";
import { byzantineLabel } from "./status.ts";

test("a Byzantine node's label includes its behavior, if the lesson names it", () => {
  const behavior = { id: "inverts", label: "says the opposite", help: "", kinds: ["server"] };
  expect(byzantineLabel("inverts", { byzantineBehaviors: [behavior] })).toBe(
    "traitor: says the opposite",
  );
  expect(byzantineLabel("mumbles", { byzantineBehaviors: [behavior] })).toBe("traitor");
});
