/** The facts for the pictures of the two coasts and of the ways to connect leaders. */
import {
  causalContext,
  compareTags,
  covers,
  defineChecks,
  figureMetric,
  fixedPicture,
  formatValue,
  meanDelay,
  nodeSelectors,
  ruleOn,
  type ClientContext,
  type Illustration,
  type Micros,
  type NodeId,
} from "#sdk";
import { leaders } from "./invariants.ts";
import { leaderIndex, type LeaderMessage } from "./machine.ts";
import { EMPTY, rowAt, VECTORS, type Write } from "./rows.ts";
import type { logEvents } from "./text.ts";

/** A write to the trip's row. */
export interface Postcard {
  readonly value: string;
  readonly by: NodeId;
  readonly vector: readonly number[];
  readonly at: Micros;
}

export interface Site {
  readonly id: NodeId;
  /** The latest writes that have reached the leader, in order. */
  readonly got: readonly (Postcard & { readonly isKept: boolean })[];
  readonly row: readonly Postcard[];
}

/** A client's last acknowledged write. It's `replaced` by a write that knew of it, and `lost` to one that didn't. */
export interface Flight {
  readonly value: string;
  readonly fate: "kept" | "contested" | "replaced" | "lost";
  /** How long the client waited for the acknowledgment. */
  readonly wait: Micros;
}

export interface Ocean {
  readonly rule: "overwrite" | "timestamps" | "vectors" | "merge" | "home";
  readonly sites: readonly Site[];
  /** How long a message takes from the first leader to the second. */
  readonly delay: Micros;
  readonly flights: Readonly<Record<NodeId, Flight>>;
  /** Whether the home leader stands in for a system's only leader. */
  readonly isSingle?: boolean;
  /** In the lab, the leader that each client last sent a request to. */
  readonly targets?: Readonly<Record<NodeId, NodeId>>;
  /** In the lab, the idle clients whose last answer was about row y, which isn't drawn. */
  readonly offTopic?: readonly NodeId[];
}

interface Seen {
  readonly got: Readonly<Record<NodeId, readonly Write[]>>;
  readonly paid: Readonly<Record<NodeId, Omit<Flight, "fate">>>;
  readonly calledAt: Readonly<Record<NodeId, Micros>>;
}

const MAX_LEADERS = 3;
const MAX_WRITES = 6;

const isSame = (a: Write, b: Write) => compareTags(a.tag, b.tag) === 0;

function withWrites(seen: Seen, leader: NodeId, writes: readonly Write[] = []): Seen {
  if (writes.length === 0 || leaderIndex(leader) >= MAX_LEADERS) return seen;
  const old = seen.got[leader] ?? [];
  const fresh = writes.filter((write) => !old.some((one) => isSame(one, write)));
  return { ...seen, got: { ...seen.got, [leader]: [...old, ...fresh].slice(-MAX_WRITES) } };
}

export const ocean = defineChecks<typeof logEvents, LeaderMessage>().defineMetric<Seen>({
  id: "ocean",
  start: () => ({ got: {}, paid: {}, calledAt: {} }),
  on: {
    log: {
      written: (seen, { key, write }, { node }) =>
        key === "x" ? withWrites(seen, node, [write]) : seen,
    },
    deliver: { Changes: (seen, { rows }, { node }) => withWrites(seen, node, rows["x"]) },
    call: (seen, { node, time }) => ({ ...seen, calledAt: { ...seen.calledAt, [node]: time } }),
    return: (seen, { node, time, data: { operation, outcome } }) =>
      outcome === "ok" && operation.f === "write" && operation.key === "x"
        ? {
            ...seen,
            paid: {
              ...seen.paid,
              [node]: {
                value: formatValue(operation.value),
                wait: time - (seen.calledAt[node] ?? time),
              },
            },
          }
        : seen,
  },
  read: () => [],
  figure({ got, paid }, world): Illustration<Ocean> {
    const { settings } = world;
    const ids = leaders.names(world).slice(0, MAX_LEADERS);
    const rowOf = (id: NodeId) => rowAt(leaders.contextOrDisk(world.node(id)).table ?? EMPTY, "x");
    const postcardOf = (write: Write): Postcard => ({
      value: formatValue(write.value),
      by: write.tag.by,
      vector: ids.map((id) => causalContext([write])[id] ?? 0),
      at: write.at,
    });
    const sites = ids.map((id) => ({
      id,
      got: (got[id] ?? []).map((write) => ({
        ...postcardOf(write),
        isKept: rowOf(id).some((one) => isSame(one, write)),
      })),
      row: rowOf(id)
        .toSorted((a, b) => leaderIndex(a.tag.by) - leaderIndex(b.tag.by))
        .map(postcardOf),
    }));
    const fateOf = (value: string): Flight["fate"] => {
      const write = Object.values(got)
        .flat()
        .findLast((one) => one.value === value);
      const row = write ? rowOf(write.tag.by) : [];
      if (!write || row.some((one) => one.value === value))
        return row.length > 1 ? "contested" : "kept";
      return covers(causalContext(row), causalContext([write])) ? "replaced" : "lost";
    };
    const { resolution, routing } = settings.parameters;
    const detection = ruleOn(settings, VECTORS) ? "vectors" : "overwrite";
    const rule = resolution === "lww" ? "timestamps" : resolution === "merge" ? "merge" : detection;
    return {
      type: "illustration",
      name: "multi-leader/ocean",
      title:
        rule === "merge"
          ? "What’s on the snack list?"
          : ids.length > 2
            ? "With three leaders, writes can arrive out of order"
            : "Where are we going?",
      facts: {
        rule: routing === "home" ? "home" : rule,
        sites,
        delay: meanDelay(world, "n1", "n2"),
        flights: Object.fromEntries(
          Object.entries(paid).map(([client, one]) => [
            client,
            { ...one, fate: fateOf(one.value) },
          ]),
        ),
      },
    };
  },
});

const clients = nodeSelectors<ClientContext>("client");

/** The lab's picture. It has no plane tickets, because steady traffic replaces every write within seconds. */
export const busyOcean: typeof ocean = {
  ...ocean,
  id: "busy-ocean",
  figure(seen, world): Illustration<Ocean> | null {
    if (leaders.names(world).length > MAX_LEADERS) return null;
    const figure = ocean.figure!({ ...seen, paid: {} }, world) as Illustration<Ocean>;
    const targets = clients
      .contexts(world)
      .flatMap(({ id, operation, target }) => (operation ? [[id, target] as const] : []));
    const offTopic = clients
      .contexts(world)
      .filter(({ id }) => world.node(id).stateName === "idle")
      .filter(({ last }) => last?.outcome === "ok" && last.operation.key !== "x")
      .map(({ id }) => id);
    return {
      ...figure,
      title: "Where are we going? (1 of 2 rows shown)",
      facts: { ...figure.facts, targets: Object.fromEntries(targets), offTopic },
    };
  },
};

/** The baseline. While only the home leader accepts writes, the other one acts as its follower. */
export const singleLeader: typeof ocean = {
  ...ocean,
  id: "single-leader",
  figure(seen, world): Illustration<Ocean> {
    const figure = ocean.figure!(seen, world) as Illustration<Ocean>;
    return { ...figure, facts: { ...figure.facts, isSingle: true } };
  },
};

/** An example of a conditional write, which the simulated leaders don’t support. */
export const refusal = fixedPicture("refusal", {
  name: "multi-leader/refusal",
  title: "Where are we going?",
});

/** An example of relaying, which the simulated leaders don’t do. */
export const ring = fixedPicture("ring", {
  name: "multi-leader/ring",
  title: "What stops the postcard?",
});

/** A fixed diagram. The simulated leaders are always connected all-to-all. */
export const topologies = figureMetric("topologies", (): Illustration<object> => ({
  type: "illustration",
  name: "multi-leader/topologies",
  title: "Who gets West’s write?",
  facts: {},
}));

/** An example of one second with ten leaders. */
export const rivals = figureMetric("rivals", (): Illustration<object> => ({
  type: "illustration",
  name: "multi-leader/rivals",
  title: "One write and its nine rivals",
  facts: {},
}));

/** An example of a uniqueness constraint, which the simulated leaders don’t check. */
export const lastSeat = figureMetric("last-seat", (): Illustration<object> => ({
  type: "illustration",
  name: "multi-leader/last-seat",
  title: "Who gets the last seat?",
  facts: {},
}));

/** An example of operational transformation, which the simulated leaders don’t use. */
export const transform = figureMetric("transform", (): Illustration<object> => ({
  type: "illustration",
  name: "multi-leader/transform",
  title: "Which line did Alice mean?",
  facts: {},
}));

export const vacation: typeof ocean = {
  ...ocean,
  id: "vacation",
  figure: (seen, world): Illustration<Ocean> => ({
    ...(ocean.figure!(seen, world) as Illustration<Ocean>),
    name: "multi-leader/vacation",
    title: "Vacation photos",
  }),
};
