import { describe, expect, test } from "vitest";
import type { PacketFrame, TraceRow } from "../../worker/messages/frame.ts";
import { isAbout, nodeOf, toCanvasTarget } from "./linked-selection.ts";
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

describe("a hovered event", () => {
  test("maps to its message while that is in flight, and otherwise to its node", () => {
    expect(toCanvasTarget(runWith([7]), { type: "event", id: 4 })).toEqual({
      type: "message",
      id: 7,
    });
    expect(toCanvasTarget(runWith([]), { type: "event", id: 4 })).toEqual({
      type: "node",
      id: "n2",
    });
  });

  test("maps to nothing if it has no node or belongs to another branch", () => {
    expect(toCanvasTarget(runWith([]), { type: "event", id: 5 })).toBeNull();
    expect(toCanvasTarget(runWith([]), { type: "event", id: 99 })).toBeNull();
  });
});

test("a target that is already on the canvas maps to itself", () => {
  const target = { type: "link", from: "n1", to: "n2" } as const;
  expect(toCanvasTarget(runWith([]), target)).toBe(target);
  expect(toCanvasTarget(runWith([]), null)).toBeNull();
});

test("a row matches its event, message, node, and link", () => {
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

test("finds the node of a node target or an event target", () => {
  expect(nodeOf(runWith([]), { type: "node", id: "n3" })).toBe("n3");
  expect(nodeOf(runWith([]), { type: "event", id: 4 })).toBe("n2");
  expect(nodeOf(runWith([]), { type: "event", id: 5 })).toBeNull();
  expect(nodeOf(runWith([]), { type: "message", id: 7 })).toBeNull();
});
