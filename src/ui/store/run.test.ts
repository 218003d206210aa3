import { describe, expect, test } from "vitest";
import type { PacketFrame, Frame } from "../../worker/messages/frame.ts";
import { emptyRun, applyFrame } from "./run.ts";

function packet(id: number): PacketFrame {
  return {
    id,
    from: "n1",
    to: "n2",
    type: "ping",
    view: { glyph: "circle", tone: "plain", label: "ping", fields: [] },
    sent: 0,
    since: 0,
    progress: 0,
    arrives: 100,
    waits: null,
    cause: 1,
  };
}

function frame(changes: Partial<Frame>): Frame {
  return {
    number: 1,
    time: 10,
    step: 1,
    event: 1,
    end: 10,
    hash: "0",
    whole: false,
    nodes: [],
    packets: [],
    landed: [],
    network: null,
    settings: null,
    metricValues: null,
    figures: null,
    verdicts: null,
    caption: null,
    rows: null,
    branches: null,
    undo: { undo: null, redo: null },
    breakReason: null,
    counters: {},
    ...changes,
  };
}

describe("folding frames", () => {
  test("parts that a frame doesn't change keep their identity", () => {
    const run = applyFrame(emptyRun(), frame({ whole: true, packets: [packet(1)] }), 0);
    const next = applyFrame(run, frame({ number: 2 }), 16);
    expect(next.packets).toBe(run.packets);
    expect(next.nodes).toBe(run.nodes);
    expect(next.network).toBe(run.network);
    expect(next.dropped).toBe(run.dropped);
  });

  test("messages are sent, delivered, or dropped at the point where they were lost", () => {
    let run = applyFrame(emptyRun(), frame({ packets: [packet(1), packet(2)] }), 0);
    const lost = { reason: "cut", at: 0.4 } as const;
    run = applyFrame(
      run,
      frame({
        landed: [
          { id: 1, time: 5, lost: null },
          { id: 2, time: 6, lost },
        ],
      }),
      1,
    );
    expect(run.packets.size).toBe(0);
    expect(run.dropped).toMatchObject([{ reason: "cut", at: 0.4, time: 6 }]);
  });

  test("a message may be sent and lost within one frame", () => {
    const lost = { reason: "lost", at: 0.9 } as const;
    const both = frame({ packets: [packet(3)], landed: [{ id: 3, time: 5, lost }] });
    const run = applyFrame(emptyRun(), both, 0);
    expect(run.packets.size).toBe(0);
    expect(run.dropped).toHaveLength(1);
  });

  test("dropped messages expire after a delay, or immediately after a seek", () => {
    const lost = { reason: "lost", at: 0.9 } as const;
    const both = frame({ packets: [packet(3)], landed: [{ id: 3, time: 5, lost }] });
    const run = applyFrame(emptyRun(), both, 0);
    expect(applyFrame(run, frame({}), 500).dropped).toHaveLength(1);
    expect(applyFrame(run, frame({}), 5_000).dropped).toHaveLength(0);
    expect(applyFrame(run, frame({ whole: true }), 1).dropped).toHaveLength(0);
  });

  test("a full frame replaces all earlier messages", () => {
    const run = applyFrame(emptyRun(), frame({ packets: [packet(1)] }), 0);
    expect([
      ...applyFrame(run, frame({ whole: true, packets: [packet(9)] }), 1).packets.keys(),
    ]).toEqual([9]);
  });

  test("a break reason lasts for only one frame", () => {
    const breakReason = { type: "violation", event: 4, eli5: "s", expert: "e" } as const;
    const run = applyFrame(emptyRun(), frame({ breakReason }), 0);
    expect(run.breakReason).toBe(breakReason);
    expect(applyFrame(run, frame({}), 1).breakReason).toBeNull();
  });
});
