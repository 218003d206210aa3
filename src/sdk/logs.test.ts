/** A table of notes gives their sentences and finds them in a trace. */
import { expect, test } from "vitest";
import type { TraceEvent } from "../sim/trace.ts";
import { narrator, logEventIn, type LogEvents } from "./logs.ts";

const logEvents = {
  voted: (node, { term }: { term: number }) => ({
    eli5: `${node} votes.`,
    expert: `Term ${term}.`,
  }),
  won: () => ({ eli5: "Won.", expert: "Elected.", weight: "turn" }),
} satisfies LogEvents;
const narrate = narrator(logEvents);

test("a note weighs as an event unless it says otherwise", () => {
  expect(narrate("voted", { term: 2 }, "n1")).toEqual({
    eli5: "n1 votes.",
    expert: "Term 2.",
    weight: "event",
  });
  expect(narrate("won", {}, "n1")?.weight).toBe("turn");
});

test("an unknown note has no sentences", () => {
  expect(narrate("lost", {}, "n1")).toBeNull();
});

test("an event is found by the name of its note", () => {
  const noted = logEventIn<typeof logEvents>();
  const about: Record<string, unknown> = { term: 2 };
  const event = { type: "log", node: "n1", data: { name: "voted", data: about } } as TraceEvent;
  expect(noted(event, "voted")).toEqual({ node: "n1", data: about });
  expect(noted(event, "won")).toBeNull();
});
