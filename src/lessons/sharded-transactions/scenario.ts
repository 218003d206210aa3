/** A bank with one account on each shard. Alice and Bob send requests to their own shards, or a tester replaces them. */
import {
  clientTimers,
  DEFAULT_FAULTS,
  defineClient,
  lesson,
  MILLISECOND,
  nodeGroup,
  numberOf,
  pick,
  SECOND,
  serviceLinks,
  withVariants,
  workloadParameter,
  type Choices,
  type ClientConfig,
  type LessonVariant,
  type NodeSpec,
  type Position,
  type Settings,
} from "#sdk";
import { availability, tester } from "../../protocols/sharded-transactions/experiment.ts";
import { monitors } from "../../protocols/sharded-transactions/invariants.ts";
import {
  chooseCoordinator,
  COORDINATOR,
  HOME,
} from "../../protocols/sharded-transactions/messages.ts";
import { replica, type ReplicaConfig } from "../../protocols/sharded-transactions/replica.ts";
import { applicationOf } from "../../protocols/sharded-transactions/state-machine.ts";
import { parameters, rules } from "../../protocols/sharded-transactions/text.ts";
import {
  legend,
  renderersWith,
  shards as outlines,
} from "../../protocols/sharded-transactions/view.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { lab } from "./lab.ts";
import { childNames, operations } from "./text.ts";

const RAFT = {
  electionLow: 2 * SECOND,
  electionHigh: 3_500 * MILLISECOND,
  heartbeat: SECOND,
  snapshotEvery: 32,
};
const CLIENT = {
  servers: "server",
  thinkLow: SECOND,
  thinkHigh: 6 * SECOND,
  attempt: 2 * SECOND,
  timeout: 14 * SECOND,
  retry: 300 * MILLISECOND,
};

const client = defineClient<
  ClientConfig & { readonly group: readonly string[] },
  Pick<Settings, "rules"> & { readonly choice: object }
>({
  initialState: ({ settings }) => ({ rules: settings.rules, choice: {} }),
  onBegin: (context) => ({ choice: chooseCoordinator(context) }),
  requestFields: ({ choice }) => choice,
  servers: ({ group }) => group,
  nextOperation: (_, random) => ({ f: pick(random, ["pay", "pay", "total", "read"]) }),
});

const spread = (i: number, count: number, from: number, to: number) =>
  Math.round(1_000 * (count === 1 ? (from + to) / 2 : from + ((to - from) * i) / (count - 1))) /
  1_000;

function variant({ shards: count, replicas, outages }: Choices) {
  const shards = ["a", "b", "c", "d"].slice(0, numberOf(count));
  const size = numberOf(replicas);
  const groups = Object.fromEntries(
    shards.map((shard) => [shard, Array.from({ length: size }, (_, i) => `${shard}${i + 1}`)]),
  );
  const configs = Object.fromEntries(
    shards.map((shard): [string, ReplicaConfig] => [
      shard,
      {
        ...RAFT,
        groups,
        application: applicationOf(shard === HOME ? [COORDINATOR, shard] : [shard], shards),
      },
    ]),
  );
  const machines = shards.flatMap((shard) =>
    nodeGroup(groups[shard]!, { kind: "server", behavior: replica, config: configs[shard] }),
  );
  const person = (id: string, shard: string): NodeSpec => ({
    id,
    kind: "client",
    behavior: client,
    config: { ...CLIENT, group: groups[shard] },
  });
  const users =
    outages === "on"
      ? [{ id: "tester", kind: "tester", behavior: tester, config: groups[HOME] }]
      : [person("alice", "a"), person("bob", "b")];
  // Each shard is a column. With two shards, there is room for each first machine to stand clear of the others' links.
  const layout: Record<string, Position> = Object.fromEntries([
    ...machines.map(({ id }, i) => {
      const [column, row] = [Math.floor(i / size), i % size];
      const aside = row === 0 && shards.length === 2 ? (column === 0 ? 0.07 : -0.07) : 0;
      const x = spread(
        column,
        shards.length,
        0.28 + aside,
        (outages === "on" ? 0.86 : 0.72) + aside,
      );
      return [
        id,
        {
          x,
          y: spread(row === 0 ? size >> 1 : row <= size >> 1 ? row - 1 : row, size, 0.12, 0.88),
        },
      ];
    }),
    ...users.map(({ id }, i) => [id, { x: i === 0 ? 0.04 : 0.96, y: 0.5 }]),
  ]);
  const portrait = {
    ...layout,
    ...Object.fromEntries(users.map(({ id }, i) => [id, { x: i === 0 ? 0.1 : 0.9, y: 0.96 }])),
  };
  return {
    nodes: [...machines, ...users],
    layout,
    portrait,
    names: {
      alice: "Alice",
      bob: "Bob",
      tester: "Tester",
      ...Object.fromEntries(machines.map(({ id }) => [id, id.toUpperCase()])),
    },
    renderers: renderersWith((shard) => configs[shard]!),
    board:
      outages === "on"
        ? { figure: "availability", side: "below" }
        : { figure: "shards", side: "below" },
  } satisfies LessonVariant;
}

export const scenario = lesson({
  id: "sharded-transactions",
  emblems: { server: "bank" },
  version: 2,
  ...withVariants([...parameters, workloadParameter], variant),
  links: serviceLinks([40_000, 60_000], [40_000, 60_000]),
  rules,
  monitors,
  metrics: [outlines, availability],
  operations,
  timers: [
    ...clientTimers,
    "electionTimeout",
    "heartbeatInterval",
    "quorumCheck",
    "retryInterval",
    "nextRound",
    "nextTrial",
    "timeout",
  ],
  faults: { ...DEFAULT_FAULTS, stall: true, down: 2 },
  recovery: 30 * SECOND,
  childNames,
  legend,
  counterexamples,
  violations: {
    nonblocking: ["A shard was blocked", "A team got stuck!"],
    "atomic-visibility": ["A read saw half of a transaction", "Someone counted half of a payment!"],
  },
  lab,
});
