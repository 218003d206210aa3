/** A shop in London that serves shoppers around the world through a CDN. */
import {
  dataOperations,
  DEFAULT_FAULTS,
  definePresets,
  lesson,
  SECOND,
  withVariants,
  type Choices,
} from "#sdk";
import { fromDesign } from "../../sandbox/index.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { ORIGIN, SHOP } from "./design.ts";
import { MAX_DRIFT, monitors } from "./invariants.ts";
import { lab } from "./lab.ts";
import { hitRate, oldPrices } from "./metrics.ts";
import { crowdPlaces, shopperPlaces } from "./places.ts";
import { childNames, names, parameters, presetTexts, rules } from "./text.ts";
import { legend, renderersFor } from "./view.ts";

function variantOf(choices: Choices) {
  const system = fromDesign(SHOP, choices);
  const isCrowd = choices["audience"] === "crowd";
  const hasShield = choices["shield"] !== "off";
  const edges = system.nodes.map(({ id }) => id).filter((id) => id.startsWith("pop"));
  return {
    ...system,
    ...(isCrowd ? crowdPlaces(edges, hasShield) : shopperPlaces(hasShield)),
    timers: [...system.timers, "shipInterval"],
    renderers: renderersFor(isCrowd ? "crowd" : "user"),
    names: { ...names, ...Object.fromEntries(edges.map((id, i) => [id, `Edge ${i + 1}`])) },
  };
}

export const scenario = lesson({
  id: "content-delivery",
  ...withVariants(parameters, variantOf),
  emblems: { origin: "running-shoe" },
  childNames,
  childFaces: { girl: ["Maya", "Ana", "Rosa"], boy: ["Ben", "Sam"] },
  rules,
  monitors,
  metrics: [hitRate, oldPrices],
  dashboard: ["hits"],
  faults: { ...DEFAULT_FAULTS, drift: MAX_DRIFT },
  operations: [...dataOperations, { f: "take", label: "buy a pair", arguments: [] }],
  keys: ["price", "stock"],
  presets: definePresets(presetTexts, {
    sale: ({ settings }) => [
      `client ${settings.parameters["audience"] === "crowd" ? "fans" : "maya"} write price $20`,
    ],
    "origin-down": () => [`crash ${ORIGIN}`],
    "last-pair": [
      "set workload off",
      "set sync 1s",
      "at 100ms client maya write stock 1",
      "at 500ms client ana read stock",
      "at 500ms client ben read stock",
      "at 1.5s client ana take",
      "at 1.7s client ben take",
    ],
    crowd: [
      "set audience crowd",
      "set shield off",
      "set edges 100",
      "set rate 99",
      "set ttl 1s",
      "at 0s client fans write price $90",
    ],
  }),
  legend,
  violations: {
    "fresh-reads": ["A shopper saw a stale price", "Someone heard an old price!"],
    "ttl-bound": ["A hit was more than one TTL out of date", "An old price stayed up too long!"],
    "orders-kept": [
      "A confirmed order was canceled or forgotten",
      "An order got canceled or forgotten!",
    ],
  },
  lab,
  recovery: 6 * SECOND,
  counterexamples,
});
