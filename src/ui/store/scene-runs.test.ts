import { expect, test } from "vitest";
import type { TraceRow } from "../../worker/messages/frame.ts";
import { waysBetween } from "./scene-runs.ts";

/** Returns the events of messages such as `a>b 10 20`, which have the times of sending and arrival. */
const traceOf = (...messages: string[]) =>
  messages.flatMap((text, message) => {
    const [from, to, sent, arrived] = text.split(/[> ]/);
    return [
      { type: "send", message, node: from, peer: to, time: Number(sent) },
      { type: "deliver", message, node: to, peer: from, time: Number(arrived) },
    ] as TraceRow[];
  });

test("a beat's links are those with a message in flight during it", () => {
  const trace = traceOf("a>b 0 10", "b>c 5 30", "c>d 21 25", "d>a 12 15");
  expect(waysBetween(trace, 10, 20)).toEqual(["b>c", "d>a"]);
});
