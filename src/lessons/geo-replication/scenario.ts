/** An airline's bookings, replicated from Seattle to New York and London. */
import {
  clientsServed,
  dataOperations,
  definePresets,
  groupFault,
  isolate,
  lesson,
  majority,
  MILLISECOND,
  nodeFault,
  SECOND,
  staleReads,
  wipeFault,
  withVariants,
  type Choices,
  type City,
  type NodeId,
  type Position,
  type World,
} from "#sdk";
import { fromDesign } from "../../sandbox/index.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { AIRLINE, OPERATOR, replicasOf, SEATS } from "./design.ts";
import { durable, latestBooking } from "./invariants.ts";
import { lab } from "./lab.ts";
import { commits } from "./metrics.ts";
import { childNames, names, parameters, presetTexts, rules } from "./text.ts";
import { legend, renderersFor } from "./view.ts";

const SEATTLE: City = { name: "Seattle", longitude: -122.3, latitude: 47.6 };
const NEW_YORK: City = { name: "New York", longitude: -74, latitude: 40.7 };
const LONDON: City = { name: "London", longitude: 0, latitude: 51.5 };

const cities: Readonly<Record<NodeId, City>> = {
  alice: SEATTLE,
  bob: LONDON,
  "db.1": SEATTLE,
  "db.2": NEW_YORK,
  "db.3": LONDON,
  "db.4": SEATTLE,
  "db.5": SEATTLE,
  [OPERATOR]: NEW_YORK,
};

const LAYOUT: Readonly<Record<NodeId, Position>> = {
  alice: { x: 0.07, y: 0.44 },
  bob: { x: 0.92, y: 0.6 },
  "db.1": { x: 0.26, y: 0.38 },
  "db.2": { x: 0.5, y: 0.58 },
  "db.3": { x: 0.78, y: 0.32 },
  "db.4": { x: 0.24, y: 0.74 },
  "db.5": { x: 0.14, y: 0.1 },
  [OPERATOR]: { x: 0.54, y: 0.84 },
};

const PORTRAIT: Readonly<Record<NodeId, Position>> = {
  alice: { x: 0, y: 1 },
  bob: { x: 0.65, y: 1 },
  "db.1": { x: 0, y: 0.3 },
  "db.2": { x: 0.5, y: 0.62 },
  "db.3": { x: 1, y: 0.28 },
  "db.4": { x: 0, y: 0 },
  "db.5": { x: 0, y: 0.62 },
  [OPERATOR]: { x: 0.5, y: 0 },
};

function variantOf(choices: Choices) {
  const system = fromDesign(AIRLINE, choices);
  return {
    ...system,
    timers: [...system.timers, "shipInterval", "fallback", "pingInterval", "suspicion"],
    layout: Object.fromEntries(system.nodes.map(({ id }) => [id, LAYOUT[id]!])),
    renderers: renderersFor(new Map(replicasOf(choices).map(({ id, position }) => [id, position]))),
  };
}

/** A request and the replication behind it take four one-way delays, which have to fit in the client's timeout. */
const LIMITS = { maxDelay: 200 * MILLISECOND };

/**
 * Unless writes wait for every replica, a minority can crash. A cut link can block a client, because the monitor
 * replaces only a primary that it can't reach itself.
 */
function blockedBy(world: World, client: NodeId): string | null {
  const replicas = world.nodes.flatMap(({ spec }) => (spec.kind === "replica" ? [spec.id] : []));
  const down = replicas.filter((id) => world.node(id).status === "crashed");
  const spare =
    world.settings.parameters["writes"] === "sync"
      ? 0
      : replicas.length - majority(replicas.length);
  if (down.length > spare) return nodeFault(world, down[0]!);
  const running = replicas.filter((id) => !down.includes(id));
  return (
    groupFault(world, [client, OPERATOR, ...running], LIMITS) ??
    wipeFault(world, [OPERATOR, ...replicas])
  );
}

const inSeattle = ({ nodes }: World): NodeId[] =>
  nodes.flatMap(({ spec: { id } }) => (cities[id] === SEATTLE ? [id] : []));

export const scenario = lesson({
  id: "geo-replication",
  ...withVariants(parameters, variantOf),
  emblems: { replica: "airplane-departure", operator: "eyes" },
  cities,
  portrait: PORTRAIT,
  names,
  childNames,
  childFaces: { girl: ["Alice"], boy: ["Bob"] },
  rules,
  monitors: [durable, latestBooking, clientsServed({ within: 6 * SECOND, blockedBy })],
  metrics: [commits, staleReads],
  dashboard: ["commit"],
  operations: dataOperations,
  keys: SEATS,
  presets: definePresets(presetTexts, {
    "cut-off": (world) => [isolate(world, ...inSeattle(world))],
    blackout: (world) => inSeattle(world).flatMap((id) => (id === "alice" ? [] : [`crash ${id}`])),
  }),
  legend,
  violations: {
    "fresh-reads": [
      "A read missed an acknowledged booking",
      "Someone heard old news about a seat!",
    ],
    durable: ["An acknowledged booking was lost", "The animals forgot someone’s seat!"],
  },
  lab,
  pace: 0.2,
  recovery: 7 * SECOND,
  counterexamples,
});
