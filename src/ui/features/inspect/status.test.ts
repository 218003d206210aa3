import { expect, test } from "vitest";
import { traitorWord } from "./status.ts";

test("a Byzantine node's label includes its behavior, if the lesson names it", () => {
  const card = { id: "inverts", label: "says the opposite", help: "", kinds: ["server"] };
  expect(traitorWord("inverts", { byzantineBehaviors: [card] })).toBe("traitor: says the opposite");
  expect(traitorWord("mumbles", { byzantineBehaviors: [card] })).toBe("traitor");
});
