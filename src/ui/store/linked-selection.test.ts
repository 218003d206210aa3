import { describe, expect, test } from "vitest";
import type { PacketFrame, TraceRow } from "../../worker/messages/frame.ts";
import { isAbout, nodeOf, onStage } from "./linked-selection.ts";
import { emptyRun, type Run } from "./run.ts";

const row: TraceRow = {
  id: 4,
  time: 10,
  type: "deliver",
  node: "n2",
  peer: "n1",
  message: 7,
  cause: 3,
  label: "ping",
  eli5: "",
  expert: "",
  weight: "detail",
};

function runWith(packets: number[]): Run {
  const run = emptyRun();
  run.rows.replace(0, [row, { ...row, id: 5, node: null, peer: null, message: 0 }]);
  const flying = packets.map((id) => [id, { id } as PacketFrame] as const);
  return { ...run, packets: new Map(flying) };
}

describe("an event that is pointed at", () => {
  test("shows on the stage as its message while that is on its way, else as its node", () => {
    expect(onStage(runWith([7]), { type: "event", id: 4 })).toEqual({ type: "message", id: 7 });
    expect(onStage(runWith([]), { type: "event", id: 4 })).toEqual({ type: "node", id: "n2" });
  });

  test("shows as nothing where it happened nowhere, or in another future", () => {
    expect(onStage(runWith([]), { type: "event", id: 5 })).toBeNull();
    expect(onStage(runWith([]), { type: "event", id: 99 })).toBeNull();
  });
});

test("what is on the stage already stays what it is", () => {
  const target = { type: "link", from: "n1", to: "n2" } as const;
  expect(onStage(runWith([]), target)).toBe(target);
  expect(onStage(runWith([]), null)).toBeNull();
});

test("a row is about its event, its message, its node and its link", () => {
  for (const target of [
    { type: "event", id: 4 },
    { type: "message", id: 7 },
    { type: "node", id: "n2" },
    { type: "link", from: "n1", to: "n2" },
    { type: "link", from: "n2", to: "n1" },
  ] as const)
    expect(isAbout(row, target)).toBe(true);
  for (const target of [
    { type: "event", id: 7 },
    { type: "message", id: 4 },
    { type: "node", id: "n1" },
    { type: "link", from: "n1", to: "n3" },
    null,
  ] as const)
    expect(isAbout(row, target)).toBe(false);
});

test("a node is meant by its name, or by an event that happened there", () => {
  expect(nodeOf(runWith([]), { type: "node", id: "n3" })).toBe("n3");
  expect(nodeOf(runWith([]), { type: "event", id: 4 })).toBe("n2");
  expect(nodeOf(runWith([]), { type: "event", id: 5 })).toBeNull();
  expect(nodeOf(runWith([]), { type: "message", id: 7 })).toBeNull();
});
