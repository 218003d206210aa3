import { expect, test } from "vitest";
import type { NodeId } from "../../sim/behavior.ts";
import { TRUE_RATE } from "../../sim/clock.ts";
import { SECOND } from "../../sim/time.ts";
import { TraceRecord, type TraceEvent } from "../../sim/trace.ts";
import type { NodeState, Timer, World } from "../../sim/world.ts";
import { convergence } from "./convergence.ts";

const monitor = convergence({
  kind: "replica",
  guaranteed: () => true,
  within: 5 * SECOND,
  copies: (node) => node.disk as Readonly<Record<string, string>>,
});

/** Returns a running replica with the given disk contents. */
function replica(id: NodeId, disk: Readonly<Record<string, string>>): Partial<NodeState> {
  return {
    spec: { id, kind: "replica" } as NodeState["spec"],
    status: "up",
    clock: { rate: TRUE_RATE } as NodeState["clock"],
    slow: 0,
    traitor: null,
    lies: [],
    calls: [],
    timers: [{} as Timer],
    disk,
  };
}

/** Returns a world with a healthy network and two replicas that hold `x1` and `x2`. */
function worldAt(seconds: number, x1: string, x2: string): World {
  const network = { directions: () => [] };
  const nodes = [replica("n1", { x: x1 }), replica("n2", { x: x2 })];
  return {
    time: seconds * SECOND,
    network,
    nodes,
    packets: new Map(),
    connections: new Map(),
  } as unknown as World;
}

/**
 * Returns the verdict at 7 s, after a client operation returned at 3 s.
 *
 * @param f The operation's function.
 */
function verdict(f: string, x1: string, x2: string): string {
  const data = { op: 1, operation: { f, key: "x" }, outcome: "ok", value: null, call: 1, began: 0 };
  const answered = new TraceRecord(1, 3 * SECOND, "return", "c1", null, 0, 0, data) as TraceEvent;
  const step = { node: null, before: undefined, replay: null };
  let state = monitor.start(worldAt(0, x1, x2));
  state = monitor.observe(state, { ...step, events: [answered] }, worldAt(3, x1, x2));
  const end = worldAt(7, x1, x2);
  return monitor.check(monitor.observe(state, { ...step, events: [] }, end), end).verdict;
}

test("reports a violation if replicas still differ long after the last update", () => {
  expect(verdict("read", "1", "2")).toBe("violated");
  expect(verdict("read", "1", "1")).toBe("holds");
});

test.each(["write", "add", "remove", "increment", "insert"])(
  "%s restarts the quiet period",
  (f) => {
    expect(verdict(f, "1", "2")).toBe("not-checked");
  },
);

test("ignores nodes that aren't supposed to store the key", () => {
  const apart = convergence({
    kind: "replica",
    guaranteed: () => true,
    within: 5 * SECOND,
    copies: (node) => node.disk as Readonly<Record<string, string>>,
    holders: (key) => (key === "x" ? ["n1"] : ["n1", "n2"]),
  });
  const checked = (y1: string, y2: string) => {
    const world = worldAt(7, "1", "2");
    const [n1, n2] = world.nodes;
    n1!.disk = { x: "1", y: y1 };
    n2!.disk = { x: "2", y: y2 };
    const step = { node: null, before: undefined, events: [], replay: null };
    return apart.check(apart.observe(apart.start(world), step, world), world).verdict;
  };
  expect(checked("1", "1")).toBe("holds");
  expect(checked("1", "2")).toBe("violated");
});

const STEP = { node: null, before: undefined, events: [], replay: null };

/** Returns the result after the monitor has observed one step in each of these worlds. */
function resultAfter(...worlds: readonly World[]) {
  const start = monitor.start(worlds[0]!);
  const state = worlds.reduce((before, world) => monitor.observe(before, STEP, world), start);
  return monitor.check(state, worlds.at(-1)!);
}

test.each([
  ["timers are on hold", { holdTimers: true }, {}],
  ["n1 is slow", {}, { slow: SECOND }],
  ["n1 is still writing", {}, { calls: [{ operation: { f: "write" } }] }],
  ["a delayed message is still in flight", { packets: new Map([[1, { sent: -1 }]]) }, {}],
])("reports the difference but checks nothing while %s", (reason, ofWorld, ofNode) => {
  const world = Object.assign(worldAt(7, "1", "2"), ofWorld);
  Object.assign(world.nodes[0]!, ofNode);
  const result = resultAfter(world);
  expect(result).toMatchObject({ verdict: "not-checked", reason });
  expect(result.expert).toContain("x is 1 at n1 but 2 at n2");
});

test("claims nothing before the time limit", () => {
  expect(resultAfter(worldAt(1, "1", "1")).verdict).toBe("not-checked");
});

test("checks an idle system before the time limit, because it takes no more steps", () => {
  const world = worldAt(1, "1", "2");
  for (const node of world.nodes) node.timers = [];
  expect(resultAfter(world).verdict).toBe("violated");
});

test("a violation lasts through a fault, but only while the replicas differ", () => {
  const faulty = (x2: string) => Object.assign(worldAt(9, "1", x2), { holdTimers: true });
  expect(resultAfter(worldAt(7, "1", "2"), faulty("2")).verdict).toBe("violated");
  expect(resultAfter(worldAt(7, "1", "2"), faulty("1")).verdict).toBe("not-checked");
  expect(resultAfter(worldAt(7, "1", "2"), worldAt(9, "1", "1")).verdict).toBe("holds");
});
