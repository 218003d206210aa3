import { expect, test } from "vitest";
import type { Outcome } from "../sim/behavior.ts";
import { chatterLesson } from "../sdk/testing/chatter-lesson.ts";
import type { TraceEvent } from "../sim/trace.ts";
import { Rows } from "./rows.ts";

/**
 * Returns the label that the event log shows when an operation ends with this outcome.
 * @param answered Whether the client got a response. Omit it if the client doesn't report that.
 */
function labelOf(outcome: Outcome, answered?: boolean): string {
  const about = answered === undefined ? {} : { answered };
  const operation = { f: "write", key: "x", value: 1 };
  return new Rows(chatterLesson()).row({
    ...{ id: 2, time: 9, type: "return", node: "c1", peer: null, message: 0, cause: 1 },
    data: { call: 1, operation, outcome, value: undefined, began: 3, data: about },
  } as unknown as TraceEvent).label;
}

test("a request's row names its operation", () => {
  const data = { op: 1, operation: { f: "order" } };
  const call = { id: 1, time: 3, type: "call", node: "c1", peer: null, message: 0, cause: 0, data };
  expect(new Rows(chatterLesson()).row(call as TraceEvent).operation).toBe("order");
});

test("refused, unanswered, and unknown outcomes have different labels", () => {
  expect(labelOf("fail", true)).toBe("write x 1 refused");
  expect(labelOf("fail", false)).toBe("write x 1 unanswered");
  expect(labelOf("fail")).toBe("write x 1 failed");
  expect(labelOf("unknown", true)).toBe("write x 1 outcome unknown");
  expect(labelOf("unknown", false)).toBe("write x 1 unanswered");
});

test("an initial condition isn't described as a user's action", () => {
  const event = { id: 5, time: 0, node: null, peer: null, message: 0, cause: 0 };
  const data = { what: { type: "crash", node: "n2" }, initially: true };
  const row = new Rows(chatterLesson()).row({
    ...{ ...event, type: "intervention", data },
  } as unknown as TraceEvent);
  expect(row).toMatchObject({ type: "initial", label: "crash n2", weight: "detail" });
  expect(row.eli5).toBe("From the start: crash n2.");
});

function rowOf(kind: TraceEvent["type"], data: object) {
  const event = { id: 5, time: 9, type: kind, node: "n1", peer: null, message: 0, cause: 0, data };
  return new Rows(chatterLesson()).row(event as unknown as TraceEvent);
}

test("an action is described in a sentence instead of a script line", () => {
  expect(rowOf("intervention", { what: { type: "crash", node: "n1" } })).toMatchObject({
    eli5: "You made n1 fall asleep.",
    expert: "You crashed n1.",
  });
  const cut = { type: "cut", link: { from: "n1", to: "n2", both: true } };
  expect(rowOf("intervention", { what: cut }).expert).toBe("The link between n1 and n2 is cut.");
});

test("a crash and a restart don't mention a disk, because a node might have none", () => {
  expect(rowOf("crash", {}).expert).not.toContain("disk");
  expect(rowOf("restart", { wiped: false }).expert).not.toContain("disk");
});

test("an operation on nodes isn't quoted, so that they get their display names", () => {
  const described = (operation: object) =>
    rowOf("return", { call: 1, operation, outcome: "ok", began: 3 }).eli5;
  expect(described({ f: "add", value: "n2" })).toBe("n1 asked to add n2, and it worked.");
  expect(described({ f: "add", value: "nuts" })).toBe("n1 asked for “add nuts,” and it worked.");
});

test("a timer's row doesn't show its code name", () => {
  expect(rowOf("timer", { label: "electionTimeout" })).toMatchObject({
    label: "election timeout fires",
    expert: "n1’s election timeout fired.",
  });
});
