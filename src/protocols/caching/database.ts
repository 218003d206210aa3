/** A slow database with one row. A query returns the row as it was when the query started. */
import { MILLISECOND, protocol, type NodeId, type Received } from "#sdk";
import type { logEvents } from "./text.ts";
import type { CachingMessage, Query, Row, Update } from "./messages.ts";

export interface Database {
  readonly row: { readonly value: unknown; readonly version: number };
  /** The number of each writer's last update, so that a duplicate or late update changes nothing. */
  readonly applied: Readonly<Record<NodeId, number>>;
  /** How many queries have started, and how many of those are still running. */
  readonly started: number;
  readonly running: number;
}

/** How long a query takes, in µs. */
export const QUERY = 60 * MILLISECOND;

/** The data of a `query` timer, which fires when the query finishes. */
interface Result {
  readonly client: NodeId;
  readonly message: Row;
}

const { machine, action } = protocol<CachingMessage, typeof logEvents, Database>()({
  initialContext: () => ({ row: { value: null, version: 0 }, applied: {}, started: 0, running: 0 }),
  durable: ["row", "applied"],
  guards: {
    "no query is running": ({ running }) => running === 0,
    "is new": ({ applied }, { by, op }: Update) => op > (applied[by] ?? 0),
  },
});

const startQuery = action((node, { op, from }: Received<Query>) => {
  const { row, started, running } = node.context;
  node.assign({ started: started + 1, running: running + 1 });
  const data: Result = { client: from, message: { type: "Row", op, ...row } };
  node.setTimer("query", QUERY, { id: `query ${started + 1}`, data });
});

const finishQuery = action((node, { client, message }: Result) => {
  node.send(client, message);
  node.assign({ running: node.context.running - 1 });
});

const commit = action((node, { value, by, op }: Update) => {
  const row = { value, version: node.context.row.version + 1 };
  node.assign({ row, applied: { ...node.context.applied, [by]: op } });
  node.log("committed", row);
});

const acknowledge = action((node, { op, by, lease }: Update) =>
  node.reply({ type: "Updated", op, by, lease, ...node.context.row }),
);

/** The scenario puts the initial row on the database's disk. */
export const database = machine({
  id: "database",
  initial: "idle",
  on: { Update: [{ guard: "is new", actions: [commit, acknowledge] }, { actions: acknowledge }] },
  states: {
    idle: { on: { Query: { target: "busy", actions: startQuery } } },
    busy: {
      always: { guard: "no query is running", target: "idle" },
      on: { Query: { actions: startQuery }, query: { actions: finishQuery } },
    },
  },
});
