/**
 * Consistent hashing with storage servers, clients that compute each key's owner, and a membership service. Keys move
 * between servers while clients keep requesting them.
 */
import { assuming, disksSurvive, lesson, SECOND, DEFAULT_FAULTS, numberOf } from "#sdk";
import * as invariants from "../../protocols/consistent-hashing/invariants.ts";
import { ring } from "../../protocols/consistent-hashing/figure.ts";
import { keysMoved, loadSpread } from "../../protocols/consistent-hashing/metrics.ts";
import { hashingOperations } from "../../protocols/consistent-hashing/cluster.ts";
import { progress } from "../../protocols/consistent-hashing/progress.ts";
import { hashingLegend, hashingRenderers } from "../../protocols/consistent-hashing/view.ts";
import {
  changes,
  closeUps,
  counter,
  dinners,
  finalRounds,
  firstSteps,
  kitchen,
  replicas,
  withSpares,
} from "../../protocols/consistent-hashing/kitchen.ts";
import { rush } from "../../protocols/consistent-hashing/rush.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { lab } from "./lab.ts";
import { faultPresets } from "./presets.ts";
import { CLIENT_TIMEOUT, KEYS, links, MEMBERS, createTopology } from "./topology.ts";
import { parameters, rules } from "./text.ts";

export const scenario = lesson({
  id: "consistent-hashing",
  emblems: { membership: "clipboard" },
  version: 4,
  ...createTopology(Number(MEMBERS[0]), Number(KEYS[0])),
  variant: ({ nodes, keys }) => createTopology(numberOf(nodes), numberOf(keys)),
  links,
  parameters,
  validateSettings: ({ parameters }) =>
    parameters["nodes"] === "0" ? "keys need at least one server" : null,
  rules,
  monitors: [
    assuming(invariants.noKeyLost, disksSurvive),
    assuming(invariants.lookupsFind, disksSurvive),
    assuming(invariants.monotone, disksSurvive),
    assuming(invariants.loadBound, disksSurvive),
    progress(CLIENT_TIMEOUT),
  ],
  violations: {
    "no-key-lost": ["A key was lost", "A book got lost!"],
    "lookup-finds": ["A lookup missed its data", "An answer was wrong!"],
    monotone: ["Keys moved needlessly", "Books moved for no reason!"],
    "load-bound": ["The load is uneven", "A friend got too many books!"],
    "clients-served": ["A client wasn’t served in time", "Someone had to wait too long!"],
  },
  metrics: [
    keysMoved,
    loadSpread,
    ring,
    kitchen,
    ...changes,
    ...dinners,
    ...finalRounds,
    ...firstSteps,
    ...withSpares,
    replicas,
    counter,
    ...closeUps,
    rush,
  ],
  hashRing: "ring",
  faults: { ...DEFAULT_FAULTS, stall: true, down: 2 },
  operations: hashingOperations,
  renderers: hashingRenderers,
  legend: hashingLegend,
  presets: faultPresets,
  pace: 0.4,
  recovery: 12 * SECOND,
  counterexamples,
  childFaces: { girl: ["Teacher"] },
  lab,
});
