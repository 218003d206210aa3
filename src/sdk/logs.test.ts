/** Tests the helpers that turn log events into text and find them in a trace. */
import { expect, test } from "vitest";
import type { TraceEvent } from "../sim/trace.ts";
import { createNarrator, logEventMatcher, type LogEvents } from "./logs.ts";

const logEvents = {
  voted: (node, { term }: { term: number }) => ({
    eli5: `${node} votes.`,
    expert: `Term ${term}.`,
  }),
  won: () => ({ eli5: "Won.", expert: "Elected.", weight: "turn" }),
} satisfies LogEvents;
const narrate = createNarrator(logEvents);

test("a log event's weight defaults to “event”", () => {
  expect(narrate("voted", { term: 2 }, "n1")).toEqual({
    eli5: "n1 votes.",
    expert: "Term 2.",
    weight: "event",
  });
  expect(narrate("won", {}, "n1")?.weight).toBe("turn");
});

test("an unknown log event has no description", () => {
  expect(narrate("lost", {}, "n1")).toBeNull();
});

test("a trace event is matched by its log event name", () => {
  const matchLog = logEventMatcher<typeof logEvents>();
  const data: Record<string, unknown> = { term: 2 };
  const event = { type: "log", node: "n1", data: { name: "voted", data } } as TraceEvent;
  expect(matchLog(event, "voted")).toEqual({ node: "n1", data });
  expect(matchLog(event, "won")).toBeNull();
});
