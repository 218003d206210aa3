import { describe, expect, test } from "vitest";
import type { PacketFrame, NodeFrame } from "../../worker/messages/frame.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import { actionsForChild } from "./child-actions.ts";
import { actionsFor } from "./menu-actions.ts";
import { listHeldItems } from "./held-items.ts";
import { emptyRun, type Run } from "./run.ts";
import { clearAllFaults } from "./scripts.ts";

const manifest = {
  nodes: [
    { id: "n1", kind: "server", place: { x: 0, y: 0 } },
    { id: "n2", kind: "server", place: { x: 1, y: 1 } },
  ],
  links: [
    { from: "n1", to: "n2" },
    { from: "n2", to: "n1" },
  ],
  byzantineBehaviors: [],
  chances: [],
} as unknown as Manifest;

function node(id: string, more: Partial<NodeFrame> = {}): NodeFrame {
  return {
    id,
    status: "up",
    timers: [{ label: "alarm", set: 0, due: 500, waits: false }],
    slow: 0,
    traitor: null,
    clock: { local: 0, since: 0, rate: 1_000_000 },
    ...more,
  } as NodeFrame;
}

function packet(id: number, more: Partial<PacketFrame> = {}): PacketFrame {
  return { id, from: "n1", to: "n2", arrives: 1_000, waits: null, ...more } as PacketFrame;
}

function run(more: Partial<Run> = {}, network: Partial<Run["network"]> = {}): Run {
  const empty = emptyRun();
  return {
    ...empty,
    nodes: new Map([node("n1"), node("n2")].map((one) => [one.id, one])),
    ...more,
    network: { ...empty.network, ...network },
  };
}
const nodes = (...all: NodeFrame[]) => new Map(all.map((one) => [one.id, one]));
const packets = (...all: PacketFrame[]) => new Map(all.map((one) => [one.id, one]));
const lines = (...args: Parameters<typeof actionsFor>) =>
  actionsFor(...args).map((action) => action.line);

describe("a child's menu", () => {
  const labels = (...args: Parameters<typeof actionsFor>) =>
    actionsForChild(actionsFor(...args)).map((action) => action.label);
  const withTcp: Manifest = { ...manifest, stalls: true };

  test("uses the stories' words for a node, and leaves out its timers", () => {
    const n1 = { type: "node", id: "n1" } as const;
    expect(labels(n1, run(), withTcp)).toEqual([
      "Send to bed",
      "Freeze",
      "Slow down",
      "Snip all their lines",
    ]);
    const down = run({ nodes: nodes(node("n1", { status: "crashed" })) });
    expect(labels(n1, down, withTcp)).toEqual(["Wake up", "Snip all their lines"]);
  });

  test("treats a link as a whole, and can release messages that were held", () => {
    const link = { type: "link", from: "n1", to: "n2" } as const;
    expect(labels(link, run(), withTcp)).toEqual(["Snip this line"]);
    const held = run({}, { held: [{ from: "n1", to: "n2" }] });
    expect(labels(link, held, withTcp)).toEqual(["Snip this line", "Let the messages go"]);
  });
});

describe("menu actions", () => {
  test("depend on whether a node is up, paused, or crashed", () => {
    const n1 = { type: "node", id: "n1" } as const;
    expect(lines(n1, run(), manifest)).toEqual([
      "crash n1",
      "pause n1",
      "slow n1 50ms",
      "partition n1 | n2",
      "fire n1 alarm",
    ]);
    const paused = run({ nodes: nodes(node("n1", { status: "paused", slow: 10 })) });
    expect(lines(n1, paused, manifest)).toEqual([
      "crash n1",
      "resume n1",
      "slow n1 0ms",
      "partition n1 | n2",
    ]);
    const down = run({ nodes: nodes(node("n1", { status: "crashed" })) });
    expect(lines(n1, down, manifest).slice(0, 2)).toEqual(["restart n1", "restart n1 wiped"]);
  });

  test("include Byzantine behaviors only for nodes that support them", () => {
    const behavior = { id: "lies", label: "lies", help: "", kinds: ["server"] };
    const open = { ...manifest, byzantineBehaviors: [behavior] };
    const n1 = { type: "node", id: "n1" } as const;
    expect(lines(n1, run(), open)).toContain("traitor n1 lies");
    // A menu item has no other context, so the label must say that “lies” is a Byzantine behavior.
    expect(actionsFor(n1, run(), open).map(({ label }) => label)).toContain("Make Byzantine: lies");
    const lying = run({ nodes: nodes(node("n1", { traitor: "lies" })) });
    expect(lines(n1, lying, open)).toContain("traitor n1 honest");
    const others = { ...manifest, byzantineBehaviors: [{ ...behavior, kinds: ["client"] }] };
    expect(lines(n1, run(), others).join()).not.toContain("traitor");
  });

  test("cover the whole link and each direction", () => {
    const link = { type: "link", from: "n1", to: "n2" } as const;
    const half = run({}, { cut: [{ from: "n2", to: "n1" }] });
    expect(lines(link, half, manifest)).toEqual([
      "cut n1-n2",
      "cut n1>n2",
      "heal n2>n1",
      "hold n1>n2",
      "hold n2>n1",
    ]);
  });

  test("include reordering only if a message is ahead and the link isn't FIFO", () => {
    const all = packets(packet(1, { arrives: 800 }), packet(2, { arrives: 900 }), packet(3));
    const target = { type: "message", id: 3 } as const;
    expect(lines(target, run({ packets: all }), manifest)).toContain("delay m3 -101us");
    const kept = run(
      { packets: all },
      {
        conditions: [
          {
            from: "n1",
            to: "n2",
            latency: "1ms",
            delay: { middle: 1_000, jitter: 0, tail: false },
            loss: 0,
            duplication: 0,
            order: "fifo",
            usual: null,
          },
        ],
      },
    );
    expect(lines(target, kept, manifest).join()).not.toContain("delay");
    expect(lines({ type: "message", id: 9 }, run(), manifest)).toEqual([]);
  });
});

test("lists held messages and timers in the order they are due", () => {
  const held = run(
    { packets: packets(packet(1), packet(2, { arrives: 300, from: "n2", to: "n1" })) },
    { holdAll: true, holdTimers: true },
  );
  expect(listHeldItems(held, null).map((one) => one.key)).toEqual([
    "m2",
    "n1 alarm",
    "n2 alarm",
    "m1",
  ]);
  const atReceiver = run({ packets: packets(packet(1, { waits: "node" })) }, { holdAll: true });
  expect(listHeldItems(atReceiver, null)).toEqual([]);
  const one = run(
    { packets: packets(packet(1), packet(2, { from: "n2", to: "n1" })) },
    { held: [{ from: "n1", to: "n2" }] },
  );
  expect(listHeldItems(one, null).map((deliverable) => deliverable.key)).toEqual(["m1"]);
});

test("clears all faults with only the lines that are needed", () => {
  expect(clearAllFaults(run())).toBeNull();
  const delay = { middle: 1_000, jitter: 0, tail: false };
  const usual = { latency: "1ms", delay, loss: 0, duplication: 0, order: "any" } as const;
  const faulty = run(
    {
      nodes: nodes(
        node("n1", { status: "crashed" }),
        node("n2", {
          status: "paused",
          slow: 50,
          clock: { local: 5_000, since: 0, rate: 1_100_000 },
        }),
      ),
    },
    {
      cut: [{ from: "n1", to: "n2" }],
      holdTimers: true,
      conditions: [{ from: "n1", to: "n2", ...usual, loss: 0.2, usual }],
    },
  );
  expect(clearAllFaults(faulty)).toBe(
    "heal; restart n1; resume n2; release timers; loss n1>n2 0%; slow n2 0ms; drift n2 1; clock n2 0ms",
  );
});
