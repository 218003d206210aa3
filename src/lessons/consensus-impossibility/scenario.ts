/** A few nodes that have to agree on one bit, and a scheduler that chooses the order of their messages. */
import {
  nodeGroup,
  circleLayout,
  lesson,
  definePresets,
  DEFAULT_FAULTS,
  type Choices,
  type LessonVariant,
  type Settings,
} from "#sdk";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, rules } from "../../protocols/consensus-impossibility/text.ts";
import { childNames, presetTexts } from "./text.ts";
import {
  growingWaits,
  loop,
  plainRulebook,
  rescue,
  rulebook,
  standoff,
  tallies,
  trick,
} from "../../protocols/consensus-impossibility/close-ups.ts";
import {
  endless,
  flip,
  fork,
  goals,
  masked,
  pivot,
  relay,
  scorecard,
  swap,
} from "../../protocols/consensus-impossibility/valence.ts";
import {
  health,
  lengths,
  roundCounter,
  stuck,
} from "../../protocols/consensus-impossibility/metrics.ts";
import {
  bobsMountain,
  cabinMountain,
  calmMountain,
  inboxes,
  labMountain,
  mountain,
  quietMountain,
  snowyMountain,
  stormyMountain,
  timeLapse,
  twinMountain,
  yourMountain,
} from "../../protocols/consensus-impossibility/mountain.ts";
import { agreement, validity } from "../../protocols/consensus-impossibility/invariants.ts";
import { peer, PEER } from "../../protocols/consensus-impossibility/machine.ts";
import type { Group } from "../../protocols/consensus-impossibility/round.ts";
import { LATENCY, scheduler } from "../../protocols/consensus-impossibility/scheduler.ts";
import { legend, renderer } from "../../protocols/consensus-impossibility/view.ts";
import { lab } from "./lab.ts";

/** `nodes` is either n or, like `5-2`, both n and f. A number in `crashes` overrides f. */
function groupOf({ nodes, crashes = "auto" }: Choices): Group {
  const [n, f = (n - 1) >> 1] = nodes!.split("-").map(Number) as [number, number?];
  return { n, f: crashes === "auto" ? f : Number(crashes) };
}

function validateSettings({ parameters }: Settings): string | null {
  const { n, f } = groupOf(parameters);
  return 2 * f < n
    ? null
    : `${n} nodes can’t tolerate ${f} crashes: set crashes to at most ${(n - 1) >> 1}, or nodes to at least ${2 * f + 1}`;
}

function variant(choices: Choices) {
  const { n, f } = groupOf(choices);
  const ids = Array.from({ length: n }, (_, i) => `n${i + 1}`);
  return {
    nodes: nodeGroup(ids, { kind: PEER, behavior: peer, config: { n, f } }),
    layout: circleLayout(ids, { y: 0.48, ry: 0.32 }),
    faults: { ...DEFAULT_FAULTS, down: f },
  } satisfies LessonVariant;
}

export const scenario = lesson({
  id: "consensus-impossibility",
  ...variant({ nodes: "3-1" }),
  variant,
  links: () => ({ latency: { type: "fixed", value: LATENCY } }),
  scheduler,
  parameters,
  rules,
  validateSettings,
  monitors: [agreement, validity],
  violations: {
    agreement: ["Two decisions differed (agreement violated)", "The friends split up!"],
    validity: ["The decision was no node’s input", "No one wanted that place!"],
  },
  metrics: [
    roundCounter,
    health,
    lengths,
    stuck,
    growingWaits,
    yourMountain,
    trick,
    standoff,
    rescue,
    tallies,
    loop,
    mountain,
    quietMountain,
    twinMountain,
    snowyMountain,
    stormyMountain,
    timeLapse,
    bobsMountain,
    cabinMountain,
    calmMountain,
    inboxes,
    labMountain,
    endless,
    goals,
    scorecard,
    relay,
    pivot,
    swap,
    fork,
    flip,
    masked,
    rulebook,
    plainRulebook,
  ],
  board: { figure: "trick", side: "right" },
  names: {
    n1: "Alice",
    n2: "Bob",
    n3: "Carol",
    n4: "Dave",
    n5: "Erin",
    n6: "Frank",
    n7: "Grace",
    n8: "Hank",
    n9: "Iris",
  },
  childFaces: { girl: ["Mia", "Zoe", "Ava", "Lily"], boy: ["Ben", "Finn", "Sam", "Max", "Omar"] },
  childNames,
  dashboard: ["trick", "average"],
  renderers: { [PEER]: renderer },
  legend,
  presets: definePresets(presetTexts, {
    never: ["set scheduler hostile"],
    coins: ["set scheduler hostile", "set fallback coin"],
    seven: ["set nodes 7-3", "set scheduler hostile", "set fallback coin"],
  }),
  pace: 0.25,
  lab,
  counterexamples,
});
