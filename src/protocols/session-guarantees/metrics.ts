/** What a session meets: how often a read right after an own write misses it, and what sessions and servers have seen. */
import {
  compareTags,
  defineChecks,
  errorCount,
  metricValue,
  nodeSelectors,
  percentValue,
  type ClientContext,
  type Figure,
  type NodeId,
  type TableRow,
  type VersionVector,
  type VisualMetric,
  type World,
} from "#sdk";
import type { Session } from "./guarantees.ts";
import { SERVER } from "./invariants.ts";
import type { Server, ReplyDetails } from "./state.ts";

/** The share of reads at a random server that miss a write which one of `servers` has, so many mean spreading times later. */
export const missing = (servers: number, later = 0): number =>
  ((servers - 1) / servers) * Math.exp(-later);

/** The share of pairs of reads that see the new value first and the old one after it, while one of `servers` has the new one. */
export const backwards = (servers: number): number => (servers - 1) / servers ** 2;

interface Last extends Pick<ReplyDetails, "stamp" | "seen"> {
  readonly f: string;
  readonly key: string | undefined;
}

interface Count {
  readonly last: Readonly<Record<NodeId, Last | undefined>>;
  /** Reads that came right after an own write of the same key. */
  readonly reads: number;
  readonly missed: number;
  /** Reads of which the one before had returned something newer. */
  readonly backwards: number;
}

const percent = (part: number): string => `${Math.round(100 * part)} %`;
const serversIn = (world: World): number => servers.all(world).length;

/** Whether the server that was read did not have what was written just before. */
const misses = ({ seen }: Last, { stamp }: Last): boolean =>
  stamp !== null && (seen[stamp.by] ?? 0) < stamp.counter;

/** Whether a read returned something older than the one before. */
const goesBack = (now: Last, before: Last): boolean =>
  before.stamp !== null && (now.stamp === null || compareTags(now.stamp, before.stamp) < 0);

export const own: VisualMetric<Count> = defineChecks().defineMetric<Count>({
  id: "own",
  start: () => ({ last: {}, reads: 0, missed: 0, backwards: 0 }),
  on: {
    // A session ends with its client.
    crash: (count, { node }) => ({ ...count, last: { ...count.last, [node]: undefined } }),
    return(count, { node, data: { operation, outcome, data } }) {
      if (outcome !== "ok") return count;
      const { f, key } = operation;
      const { stamp, seen } = data as unknown as ReplyDetails;
      const now: Last = { f, key, stamp, seen };
      const before = count.last[node];
      const next = { ...count, last: { ...count.last, [node]: now } };
      if (f !== "read" || before === undefined || before.key !== key) return next;
      return before.f === "write"
        ? { ...next, reads: count.reads + 1, missed: count.missed + Number(misses(now, before)) }
        : { ...next, backwards: count.backwards + Number(goesBack(now, before)) };
    },
  },
  read: ({ reads, missed, backwards: back }, world) => [
    percentValue("missed", "reads miss one’s own write", missed, reads),
    metricValue("expected", "without sessions", Math.round(100 * missing(serversIn(world))), {
      unit: "%",
    }),
    errorCount("backwards", "reads went back", back),
  ],
  figure: ({ reads, missed }, world) =>
    reads === 0
      ? null
      : {
          type: "table",
          title: "Reads that miss one’s own write",
          rows: [
            { label: "measured", cells: [{ text: percent(missed / reads), tone: "client" }] },
            { label: "(n − 1) / n", cells: [{ text: percent(missing(serversIn(world))) }] },
          ],
          below: `${missed} of ${reads} reads, n = ${serversIn(world)} servers`,
        },
});

const servers = nodeSelectors<Server>(SERVER);
const clients = nodeSelectors<ClientContext & Session>("client");

/** The version vectors of all servers, and of the sessions that have read or written. */
export const vectors: VisualMetric<null> = {
  id: "vectors",
  start: () => null,
  observe: () => null,
  read: () => [],
  figure(_, world): Figure {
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
      title: "Number of the latest write from …",
      columns,
      rows: [...seen, ...sessions],
    };
  },
};
