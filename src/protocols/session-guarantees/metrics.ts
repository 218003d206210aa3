/** Measures how often a client misses its own write, and draws the sessions' and servers' version vectors. */
import {
  compareTags,
  defineChecks,
  errorCount,
  exp,
  nodeSelectors,
  percentValue,
  anyFault,
  computedValue,
  figureMetric,
  MILLISECOND,
  numberOf,
  type ClientContext,
  type Figure,
  type Illustration,
  type NodeId,
  type TableRow,
  type VersionVector,
  type VisualMetric,
  type World,
  type Micros,
  type Tag,
} from "#sdk";
import type { Session } from "./guarantees.ts";
import { SERVER } from "./invariants.ts";
import { SPREADING } from "./machine.ts";
import { detailsOf, type ReplyDetails, type Server } from "./state.ts";

/** Returns the probability that a random read misses a write made at one of `servers`, `later` mean lags ago. */
export const missing = (servers: number, later = 0): number =>
  ((servers - 1) / servers) * exp(-later);

/** Returns the probability that two random reads go backward while one of `servers` has the new value. */
export const backwards = (servers: number): number => (servers - 1) / (servers * servers);

interface Last extends Pick<ReplyDetails, "stamp" | "seen"> {
  readonly f: string;
  readonly key: string | undefined;
}

interface Count {
  readonly last: Readonly<Record<NodeId, Last | undefined>>;
  /** The reads that came right after the same client wrote that key. */
  readonly reads: number;
  readonly missed: number;
  /** The reads that came right after the same client's write and timed out. */
  readonly failed: number;
  /** The newest write of each key that each session has read. */
  readonly newest: Readonly<Record<NodeId, Readonly<Record<string, Tag>>>>;
  /** Reads that returned something older than an earlier read of the same session did. */
  readonly backwards: number;
  /** The first assumption of (n − 1) / n that failed while operations were counted, or null. */
  readonly fault: string | null;
  /** When an operation last succeeded. */
  readonly measuredAt: Micros | null;
}

/** With this mean lag, in seconds, about 1% of writes reach a given server before the read that follows them. */
const MIN_LAG = 30;

/** The formula assumes that the read goes to a random server before the write has spread. */
function formulaFault(world: World): string | null {
  if (numberOf(world.settings.parameters[SPREADING]) < MIN_LAG)
    return `with a lag below ${MIN_LAG} s, some writes spread before the read`;
  return anyFault(world, { maxDelay: 250 * MILLISECOND });
}

const serversIn = (world: World): number => servers.all(world).length;

/** Returns whether the server that answered a read lacked the preceding write. */
const misses = ({ seen }: Last, { stamp }: Last): boolean =>
  stamp !== null && (seen[stamp.by] ?? 0) < stamp.counter;

/** Counts a read that returned something older than the session has read before, or else remembers what it returned. */
function afterRead(count: Count, client: NodeId, { key = "", stamp }: Last): Count {
  const known = count.newest[client]?.[key];
  if (known && (stamp === null || compareTags(stamp, known) < 0))
    return { ...count, backwards: count.backwards + 1 };
  if (stamp === null) return count;
  return {
    ...count,
    newest: { ...count.newest, [client]: { ...count.newest[client], [key]: stamp } },
  };
}

export interface Reloads {
  readonly servers: readonly NodeId[];
  readonly reads: number;
  readonly missed: number;
}

const MAX_BOOTHS = 5;

export const own: VisualMetric<Count> = defineChecks().defineMetric<Count>({
  id: "own",
  start: () => ({
    last: {},
    reads: 0,
    missed: 0,
    failed: 0,
    newest: {},
    backwards: 0,
    fault: null,
    measuredAt: null,
  }),
  measuredAt: (count) => count.measuredAt,
  on: {
    // A session ends with its client.
    crash: (count, { node }) => ({
      ...count,
      last: { ...count.last, [node]: undefined },
      newest: { ...count.newest, [node]: {} },
    }),
    return(count, { node, time, data: { operation, outcome, data } }, world) {
      const { f, key } = operation;
      const before = count.last[node];
      const followsWrite = f === "read" && before?.f === "write" && before.key === key;
      const fault = count.fault ?? formulaFault(world);
      if (outcome !== "ok")
        return {
          ...count,
          fault,
          failed: count.failed + Number(followsWrite),
          last: { ...count.last, [node]: undefined },
        };
      const { stamp, seen } = detailsOf(data);
      const now: Last = { f, key, stamp, seen };
      const next = { ...count, fault, measuredAt: time, last: { ...count.last, [node]: now } };
      if (f !== "read") return next;
      const counted = followsWrite
        ? {
            ...next,
            reads: count.reads + 1,
            missed: count.missed + Number(misses(now, before)),
          }
        : next;
      return afterRead(counted, node, now);
    },
  },
  read: ({ reads, missed, failed, backwards: back, fault }, world) => [
    percentValue("missed", "reads miss their own write", missed, reads),
    computedValue(
      "expected",
      "without sessions",
      Math.round(100 * missing(serversIn(world))),
      fault ?? formulaFault(world),
      { unit: "%" },
    ),
    errorCount("backwards", "reads went backward", back),
    ...(failed > 0
      ? [
          percentValue("failed", "reads after a write time out", failed, reads + failed, {
            tone: "bad",
          }),
        ]
      : []),
  ],
  figure({ reads, missed }, world): Illustration<Reloads> | null {
    if (reads === 0 || serversIn(world) > MAX_BOOTHS) return null;
    return {
      type: "illustration",
      name: "session-guarantees/reloads",
      title: "Reloading right after your own write",
      facts: {
        servers: servers.names(world),
        reads,
        missed,
      },
    };
  },
});

const servers = nodeSelectors<Server>(SERVER);
const clients = nodeSelectors<ClientContext & Session>("client");

/** The version vectors of all servers, and of the sessions that have read or written. */
export const vectors = figureMetric("vectors", (world): Figure => {
  const columns = servers.names(world);
  const row = (label: string, vector: VersionVector, tone?: "client"): TableRow => ({
    label,
    cells: columns.map((id) => ({ text: String(vector[id] ?? 0), ...(tone && { tone }) })),
  });
  const sessions = clients.all(world).flatMap((node) => {
    const { read = {}, write = {} } = clients.getContext(node) ?? {};
    const { id } = node.spec;
    return [
      ...(Object.keys(write).length > 0 ? [row(`${id} wrote`, write, "client")] : []),
      ...(Object.keys(read).length > 0 ? [row(`${id} read`, read, "client")] : []),
    ];
  });
  const seen = servers
    .all(world)
    .map((node) => row(`${node.spec.id} has`, servers.contextOrDisk(node).seen ?? {}));
  return {
    type: "table",
    title: "Latest write from each server",
    columns,
    rows: [...seen, ...sessions],
  };
});
