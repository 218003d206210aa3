import { describe, expect, it } from "vitest";
import type { NetworkFrame } from "../../worker/messages/frame.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import { cutTargetAt } from "./cut-target.ts";
import { cutOrHeal, partitionLine, linksToCut } from "./gesture-lines.ts";
import { layOut } from "./layout.ts";
import { pathsOf, pairsOf, pointOn, statesOf } from "./link-paths.ts";
import type { Plan } from "./plan.ts";

const points = { n1: [0.2, 0.25], n2: [0.2, 0.75], n3: [0.8, 0.25], n4: [0.8, 0.75] } as const;
const ids = Object.keys(points);
const manifest = {
  nodes: Object.entries(points).map(([id, [x, y]]) => ({ id, kind: "server", place: { x, y } })),
  links: ids.flatMap((from) => ids.filter((to) => to !== from).map((to) => ({ from, to }))),
} as unknown as Manifest;

function planOf(cut: NetworkFrame["cut"]): Plan {
  const layout = layOut(manifest.nodes, 1000, 500, false);
  const pairs = pairsOf(manifest);
  const paths = pathsOf(pairs, layout);
  const network = {
    cut,
    held: [],
    holdAll: false,
    holdTimers: false,
    partition: null,
    conditions: [],
  };
  const states = statesOf(pairs, network);
  return { layout, pairs, paths, states, boundary: null, shown: paths.listed };
}

const box = { x: 0, y: 0, width: 1000, height: 500 };
const down = [
  { x: 490, y: 20 },
  { x: 500, y: 480 },
];
const across = [
  { x: 20, y: 250 },
  { x: 980, y: 250 },
];
const there = { from: "n1", to: "n3" };
const back = { from: "n3", to: "n1" };

describe("clicking a link", () => {
  it("cuts a working or half-cut link, and heals a cut link", () => {
    for (const [cut, action] of [
      [[], "cut n1-n3"],
      [[there], "cut n1-n3"],
      [[there, back], "heal n1-n3"],
    ] as const) {
      const plan = planOf(cut);
      const path = plan.paths.get("n1-n3")!;
      const middle = pointOn(path, 0.5);
      expect(cutOrHeal(cutTargetAt(path, middle, false), plan.states.get("n1-n3"))).toBe(action);
    }
  });

  it("targets the direction that starts at the nearer end", () => {
    const plan = planOf([there]);
    const path = plan.paths.get("n1-n3")!;
    const state = plan.states.get("n1-n3");
    expect(cutOrHeal(cutTargetAt(path, path.to, false), state)).toBe("cut n3>n1");
    expect(cutOrHeal(cutTargetAt(path, path.from, false), state)).toBe("heal n1>n3");
  });

  it("targets one direction in the outer thirds and both in the middle, unless Shift is down", () => {
    const plan = planOf([]);
    const path = plan.paths.get("n1-n3")!;
    const way = (t: number, oneWay = false): string =>
      cutTargetAt(path, pointOn(path, t), oneWay).way;
    expect([0.2, 0.4, 0.6, 0.8].map((t) => way(t))).toEqual(["there", "both", "both", "back"]);
    expect([0.4, 0.6].map((t) => way(t, true))).toEqual(["there", "back"]);
  });
});

it("a cut stroke skips links that are already cut", () => {
  const plan = planOf([there, back]);
  expect(linksToCut(down, plan).map((one) => one.pair.key)).toEqual(["n1-n4", "n2-n3", "n2-n4"]);
});

describe("drawing a partition", () => {
  it("produces a script line", () => {
    expect(partitionLine(down, planOf([]), box, null)).toBe("partition n1 n2 | n3 n4");
  });

  it("subdivides the existing groups on request", () => {
    const groups = [
      ["n1", "n2"],
      ["n3", "n4"],
    ];
    expect(partitionLine(across, planOf([]), box, groups)).toBe("partition n1 | n2 | n3 | n4");
  });

  it("does nothing if every node is on the same side of the stroke", () => {
    const edge = [
      { x: 5, y: 10 },
      { x: 5, y: 400 },
    ];
    expect(partitionLine(edge, planOf([]), box, null)).toBeNull();
  });
});
