import { expect, test } from "vitest";
import type { PacketFrame, TraceRow } from "../../../../worker/messages/frame.ts";
import { Rows } from "../../../store/rows.ts";
import { emptyRun } from "../../../store/run.ts";
import { travelersOf } from "./travelers.ts";

function runWith(event: number, packets: readonly Partial<PacketFrame>[] = []) {
  const rows = new Rows();
  rows.replace(1, [
    { id: 1, time: 100, type: "deliver", message: 1, node: "b", peer: "a", label: "old" },
    { id: 2, time: 200, type: "deliver", message: 2, node: "b", peer: "a", label: "ask" },
    {
      id: 3,
      time: 300,
      type: "drop",
      message: 3,
      node: "b",
      peer: "a",
      messageLabel: "yes",
      at: 0.4,
    },
  ] as unknown as TraceRow[]);
  const frames = packets.map(
    (packet, id) => [id, { id, view: {}, ...packet } as PacketFrame] as const,
  );
  return { ...emptyRun(), rows, event, time: 400, packets: new Map(frames) };
}

test("the step's messages run from sender to receiver, whether they arrived or were lost", () => {
  expect(travelersOf(runWith(3), 100)).toMatchObject([
    { label: "ask", from: "a", to: "b", fate: "arrived", progress: 1 },
    { label: "yes", from: "b", to: "a", fate: "lost", progress: 0.4 },
  ]);
});

test("a message that ends after the playhead hasn't ended yet", () => {
  expect(travelersOf(runWith(2), 100).map(({ label }) => label)).toEqual(["ask"]);
});

test("a message moves with the playhead unless it's waiting", () => {
  const halfway = { since: 300, arrives: 500, progress: 0.5 };
  const run = runWith(0, [
    { ...halfway, waits: null },
    { ...halfway, waits: "user" },
  ]);
  expect(travelersOf(run, 0).map(({ progress }) => progress)).toEqual([0.75, 0.5]);
});
