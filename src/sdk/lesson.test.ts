/** Tests the defaults of `lesson` and the helpers for nodes, layouts, and presets. */
import { expect, test } from "vitest";
import { emptyScript } from "../sim/intervention.ts";
import { Run } from "../sim/run.ts";
import { nodeGroup, circleLayout, lesson, uniformMs, DEFAULT_FAULTS } from "./lesson.ts";
import { afterMs, ifFound, isolate, definePresets } from "./presets.ts";
import { protocol } from "./protocol/protocol.ts";

function nodesWith(timer: string) {
  const { machine } = protocol()({ delays: { [timer]: () => 1_000 } });
  const behavior = machine({
    id: "node",
    initial: "waiting",
    states: { waiting: { after: { [timer]: "done" } }, done: {} },
  });
  return nodeGroup(["n1", "n2", "n3"], { kind: "node", behavior });
}

const own = {
  id: "small",
  nodes: nodesWith("tick"),
  links: () => ({ latency: uniformMs(1, 2) }),
  renderers: {},
  monitors: [],
  layout: {},
  legend: [],
};
const { world } = new Run(lesson(own), emptyScript(own.id, 1));

test("a lesson's own fields override the defaults", () => {
  expect(lesson({ ...own, pace: 2 })).toMatchObject({ pace: 2, rules: [], faults: DEFAULT_FAULTS });
});

test("timers default to those in each variant's statecharts", () => {
  const variant = () => ({ nodes: nodesWith("tock") });
  const found = lesson({ ...own, variant });
  expect([found.timers, found.variant?.({}, 1).timers]).toEqual([["tick"], ["tock"]]);
  const named = lesson({ ...own, variant, timers: ["alarm"] });
  expect([named.timers, named.variant?.({}, 1).timers]).toEqual([["alarm"], undefined]);
});

test("a variant receives the seed", () => {
  expect(lesson({ ...own, variant: (_, seed) => ({ pace: seed }) }).variant?.({}, 7)).toEqual({
    pace: 7,
  });
});

test("a circular layout runs clockwise from the top", () => {
  expect(circleLayout(["a", "b", "c", "d"], { y: 0.5, rx: 0.4, ry: 0.2 })).toEqual({
    a: { x: 0.5, y: 0.3 },
    b: { x: 0.9, y: 0.5 },
    c: { x: 0.5, y: 0.7 },
    d: { x: 0.1, y: 0.5 },
  });
});

test("a function preset acts on the current run, and a list preset starts a new one", () => {
  const texts = {
    calm: { label: "Calm", help: "Begins anew." },
    heal: { label: "Heal", help: "Heals." },
  };
  const heal = () => ["heal"];
  expect(definePresets(texts, { heal, calm: ["seed 2"] })).toEqual([
    { id: "heal", ...texts.heal, script: heal },
    { id: "calm", ...texts.calm, opens: ["seed 2"] },
  ]);
});

test("a preset's lines depend on the current world", () => {
  const cutOff = (id: string) => [isolate(world, id)];
  expect(ifFound(() => "n2", cutOff)(world)).toEqual(["partition n2 | n1 n3"]);
  expect(ifFound(() => null, cutOff)(world)).toEqual([]);
  expect(afterMs({ time: 100_000 }, 250, "heal")).toBe("at 350ms heal");
});
