/** The facts for the pictures of the party's signs, the history, and the models. The drawings work out the rest. */
import {
  defineChecks,
  figureMetric,
  fixedPicture,
  formatValue,
  maxLatency,
  numberOf,
  type Illustration,
  type Micros,
  type NodeId,
  type Tag,
  type VersionVector,
  type World,
} from "#sdk";
import type {
  CausalUpdate,
  Update as Gossip,
} from "../../protocols/consistency-models/messages.ts";
import type { logEvents } from "../../protocols/consistency-models/text.ts";
import { afterCall, afterReturn, NO_REQUESTS, type Request, type Requests } from "./requests.ts";

/** A write of the causal store, with its dependencies. */
interface Update {
  readonly value: string;
  readonly origin: NodeId;
  readonly number: number;
  readonly saw: VersionVector;
}

export interface Party {
  readonly replicas: readonly NodeId[];
  readonly requests: readonly Request[];
  readonly updates: readonly Update[];
  /** The latest operations that each replica applied, in order: a write's value, or “read.” */
  readonly applied?: Readonly<Record<NodeId, readonly string[]>>;
  /** The name of the model, such as Causal. The lab’s picture and the first failure have none. */
  readonly model?: string;
  /** The last two writes of the eventual store, with their timestamps. */
  readonly stamped?: readonly (Tag & { readonly value: string })[];
  /** The average delay between replicas, if the picture shows it as the length of their link. */
  readonly delay?: Micros;
  /** How long each replica's messages take to reach A, in the final challenge's round about waiting. */
  readonly toSequencer?: Readonly<Record<NodeId, Micros>>;
  /** In the lab, guests speak as they do on the canvas, because their reactions assume a short script. */
  readonly isLab?: true;
}

const MAX_UPDATES = 12;
const MAX_APPLIED = 4;

function withApplied<State extends Required<Pick<Party, "applied">>>(
  state: State,
  node: NodeId,
  labels: readonly string[],
): State {
  const own = [...(state.applied[node] ?? []), ...labels].slice(-MAX_APPLIED);
  return { ...state, applied: { ...state.applied, [node]: own } };
}

/** Shortens a logged operation, such as “c1 write x Sun.” */
const labelOf = (what: string): string =>
  what.includes(" read") ? "read" : what.split(" ").at(-1)!;

const RULES: Record<string, string> = {
  Linearizable: "reads and writes go through A",
  Sequential: "only writes go through A",
  Causal: "no sequencer, but causes come first",
  Eventual: "no sequencer, and nothing waits",
};

const modelOf = (store: string): string =>
  store === "strong" ? "Linearizable" : `${store[0]!.toUpperCase()}${store.slice(1)}`;

function partyOf(
  id: string,
  replicas: readonly NodeId[],
  { hasDelay = false, hasRule = true, isOpening = false, hasWaits = false } = {},
) {
  return defineChecks<typeof logEvents, CausalUpdate | Gossip>().defineMetric<
    Requests & Required<Pick<Party, "updates" | "stamped" | "applied">>
  >({
    id,
    start: () => ({ ...NO_REQUESTS, updates: [], stamped: [], applied: {} }),
    on: {
      call: afterCall,
      return: afterReturn,
      log: {
        ordered: (state, { what }, { node }) => withApplied(state, node, [labelOf(what)]),
        delivered: (state, { what }, { node }) => withApplied(state, node, what.map(labelOf)),
        written: (state, { value }, { node }) => withApplied(state, node, [formatValue(value)]),
        "took-effect": (state, { what }, { node }) =>
          withApplied(
            state,
            node,
            what.map(({ value }) => formatValue(value)),
          ),
      },
      send: {
        Update(state, { copy }) {
          const value = formatValue(copy.value);
          if (state.stamped.some((one) => one.value === value)) return state;
          return { ...state, stamped: [...state.stamped, { ...copy.stamp, value }].slice(-2) };
        },
        CausalUpdate(state, { origin, number, saw, value }) {
          if (state.updates.some((one) => one.origin === origin && one.number === number))
            return state;
          const update = { origin, number, saw, value: formatValue(value) };
          return { ...state, updates: [...state.updates, update].slice(-MAX_UPDATES) };
        },
      },
    },
    read: () => [],
    figure({ requests, updates, stamped, applied }, world): Illustration<Party> {
      const { settings } = world;
      const model = modelOf(settings.parameters["store"]!);
      // The lesson's first failure comes before any model has a name.
      const isNamed = !isOpening || model === "Linearizable";
      const title = hasRule ? `${model}: ${RULES[model] ?? "no guarantees"}` : `${model} database`;
      return {
        type: "illustration",
        name: "consistency-models/party",
        title: isNamed ? title : "Each copy answers on its own",
        facts: {
          replicas,
          requests,
          updates,
          stamped,
          ...(isNamed && { model, applied }),
          ...(hasDelay && { delay: numberOf(settings.parameters["delay"]) }),
          ...(hasWaits && {
            toSequencer: { n2: latencyOf(world, "n2", "n1"), n3: latencyOf(world, "n3", "n1") },
          }),
        },
      };
    },
  });
}

export interface Trips {
  readonly requests: readonly Request[];
  /** How long Alice's request takes to reach the sequencer, and how long its response takes. */
  readonly there: Micros;
  readonly back: Micros;
}

function latencyOf(world: World, from: NodeId, to: NodeId): Micros {
  const link = world.network.link(world.node(from).index, world.node(to).index)!;
  return maxLatency(link.conditions.latency);
}

const trips = defineChecks<typeof logEvents, CausalUpdate | Gossip>().defineMetric<Requests>({
  id: "trips",
  start: () => NO_REQUESTS,
  on: { call: afterCall, return: afterReturn },
  read: () => [],
  figure: ({ requests }, world): Illustration<Trips> => ({
    type: "illustration",
    name: "consistency-models/trips",
    title: "When does the write take effect?",
    facts: { requests, there: latencyOf(world, "c1", "n1"), back: latencyOf(world, "n1", "c1") },
  }),
});

export const illustrations = [
  trips,
  partyOf("party", ["n1", "n2", "n3"]),
  partyOf("pair", ["n1", "n3"]),
  partyOf("opening", ["n1", "n3"], { isOpening: true }),
  partyOf("slack", ["n1", "n3"], { hasDelay: true }),
  partyOf("menu", ["n1", "n2", "n3"], { hasWaits: true }),
  // In the role-play, the model's rule would give away the answers.
  partyOf("on-duty", ["n1", "n2", "n3"], { hasRule: false }),
  figureMetric("park", ({ settings }): Illustration<Party> | null =>
    settings.parameters["servers"] === "3"
      ? {
          type: "illustration",
          name: "consistency-models/party",
          title: "What’s the plan?",
          facts: { replicas: ["n1", "n2", "n3"], requests: [], updates: [], isLab: true },
        }
      : null,
  ),
  figureMetric("map", ({ settings }): Illustration<Pick<Party, "model">> => ({
    type: "illustration",
    name: "consistency-models/map",
    title: "Where we are",
    facts: { model: modelOf(settings.parameters["store"]!) },
  })),
  fixedPicture("instants", {
    name: "consistency-models/instants",
    title: "When did each operation take effect?",
  }),
  fixedPicture("slide", {
    name: "consistency-models/slide",
    title: "Where does Carol’s read fit?",
  }),
  fixedPicture("points", {
    name: "consistency-models/points",
    title: "When did each write take effect?",
  }),
  fixedPicture("loop", { name: "consistency-models/loop", title: "Which request can go first?" }),
  fixedPicture("moon", { name: "consistency-models/moon", title: "Strict consistency" }),
  fixedPicture("bundles", { name: "consistency-models/bundles", title: "Two plans, four writes" }),
  fixedPicture("pipes", { name: "consistency-models/pipes", title: "One pipe for each writer" }),
  fixedPicture(
    "ladder",
    { name: "consistency-models/ladder", title: "What can go wrong?" },
    { rows: 3 },
  ),
  fixedPicture(
    "full-ladder",
    { name: "consistency-models/ladder", title: "What can go wrong?" },
    { rows: 4 },
  ),
];
