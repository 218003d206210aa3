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
    expect(verdict(f, "1", "2")).toBe("holds");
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

test.each([
  ["timers are held", { holdTimers: true }, {}],
  ["a node is slow", {}, { slow: SECOND }],
])("skips the check while %s", (_, ofWorld, ofNode) => {
  const world = Object.assign(worldAt(7, "1", "2"), ofWorld);
  Object.assign(world.nodes[0]!, ofNode);
  const step = { node: null, before: undefined, events: [], replay: null };
  const state = monitor.observe(monitor.start(world), step, world);
  expect(monitor.check(state, world).verdict).toBe("holds");
});
