/** The timeline fan-out lesson, which runs a social feed made of the Sandbox's components. */
import { DEFAULT_FAULTS, lesson, SECOND, withVariants, type Choices } from "#sdk";
import { fromDesign } from "../../sandbox/index.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { SOCIAL_APP } from "./design.ts";
import { monitors } from "./invariants.ts";
import { lab } from "./lab.ts";
import { metrics } from "./metrics.ts";
import { childNames, names, parameters, rules } from "./text.ts";
import { renderers } from "./view.ts";

const LAYOUT = {
  nova: { x: 0.05, y: 0.08 },
  ben: { x: 0.05, y: 0.9 },
  mia: { x: 0.3, y: 0.94 },
  crowd: { x: 0.28, y: 0.05 },
  "api.1": { x: 0.34, y: 0.46 },
  "db.1": { x: 0.56, y: 0.05 },
  jobs: { x: 0.66, y: 0.42 },
  "fan.1": { x: 0.95, y: 0.42 },
  "home.1": { x: 0.8, y: 0.94 },
};

const PORTRAIT = {
  nova: { x: 0.1, y: 0.05 },
  ben: { x: 0.62, y: 0.05 },
  crowd: { x: 0.12, y: 0.36 },
  "api.1": { x: 0.5, y: 0.36 },
  "db.1": { x: 0.9, y: 0.36 },
  mia: { x: 0.1, y: 0.56 },
  jobs: { x: 0.82, y: 0.6 },
  "home.1": { x: 0.28, y: 0.92 },
  "fan.1": { x: 0.9, y: 0.92 },
};

function variant(choices: Choices) {
  const isSharded = choices["shards"] === "2";
  return {
    ...fromDesign(SOCIAL_APP, choices),
    layout: { ...LAYOUT, ...(isSharded && { "db.2": { x: 0.85, y: 0.05 } }) },
    portrait: { ...PORTRAIT, ...(isSharded && { "db.2": { x: 0.9, y: 0.48 } }) },
    names: { ...names, ...(isSharded && { "db.1": "Shard 1", "db.2": "Shard 2" }) },
  };
}

export const scenario = lesson({
  id: "timeline-fan-out",
  ...withVariants(parameters, variant),
  emblems: { service: "mobile-phone", posts: "memo", worker: "postbox" },
  rules,
  monitors,
  metrics,
  faults: { ...DEFAULT_FAULTS, loss: 0.1, duplication: 0.1 },
  recovery: 12 * SECOND,
  operations: [
    { f: "append", label: "post", arguments: ["value"] },
    { f: "read", label: "refresh", arguments: [] },
  ],
  renderers,
  childNames,
  childFaces: { girl: ["Mia", "Nova"], boy: ["Ben"] },
  violations: {
    "no-repeats": ["A feed got the same post twice", "Someone got the same note twice!"],
    "reaches-everyone": ["A fan-out was lost or abandoned", "A note was forgotten!"],
  },
  lab,
  counterexamples,
});
