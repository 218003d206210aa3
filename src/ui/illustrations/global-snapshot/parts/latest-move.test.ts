import { expect, test } from "vitest";
import type { Town } from "../../../../protocols/global-snapshot/town.ts";
import { latestMove } from "./latest-move.ts";

test("a first marker wins a tie with a later one", () => {
  const marker = { from: "q", sending: 0, arrives: 5, lost: false, lit: true, label: "" };
  const diagram: Town["diagram"] = {
    type: "spacetime",
    title: "",
    from: 0,
    to: 9,
    processes: [],
    events: [
      { node: "q", at: 1, lit: true, cut: true },
      { node: "r", at: 5, lit: true, cut: true },
      { node: "p", at: 5, lit: true },
    ],
    messages: [
      { ...marker, to: "r", receipt: 1, control: true },
      { ...marker, to: "p", receipt: 2, control: true },
    ],
  };
  expect(latestMove(diagram)).toEqual({ bank: "r", kind: "first marker", from: "q", at: 5 });
});
