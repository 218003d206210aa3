/** The database: slow, and right. A query answers with what was there when it began. */
import { listProtocol, MILLISECOND, type NodeId, type Received } from "#sdk";
import type { logEvents } from "./text.ts";
import type { Query, Row, Update, Updated } from "./messages.ts";

export interface Database {
  /** On disk. */
  readonly row: { readonly value: unknown; readonly version: number };
  /** The number of each writer's last update, so that a doubled or overtaken one changes nothing. On disk. */
  readonly applied: Readonly<Record<NodeId, number>>;
  /** How many queries it has begun, and how many of them are under way. */
  readonly begun: number;
  readonly running: number;
}

/** How long a query takes. */
export const QUERY = 60 * MILLISECOND;

type Answer = { readonly type: "answer"; readonly to: NodeId; readonly message: Row };

const { machine, assign, setTimer, send, persist, log, reply } = listProtocol<
  Database,
  typeof logEvents,
  Row | Updated
>()({
  guards: {
    "none runs": ({ running }) => running === 0,
    "is new": ({ applied }, { by, op }: Update) => op > (applied[by] ?? 0),
  },
  delays: {},
});

const start = [
  assign(({ begun, running }) => ({ begun: begun + 1, running: running + 1 })),
  setTimer(({ row, begun }, { op, from }: Received<Query>) => {
    const event: Answer = { type: "answer", to: from, message: { type: "Row", op, ...row } };
    return { id: `query ${begun}`, label: "query", delay: QUERY, event };
  }),
];
const answer = [
  send((_, { to, message }: Answer) => ({ to, message })),
  assign(({ running }) => ({ running: running - 1 })),
];
const commit = [
  assign(({ row, applied }, { value, by, op }: Update) => ({
    row: { value, version: row.version + 1 },
    applied: { ...applied, [by]: op },
  })),
  persist(({ row, applied }) => ({ row, applied })),
  log("committed", ({ row }) => row),
];
const confirm = reply(({ row }, { op, by, lease }: Update) => ({
  type: "Updated",
  op,
  by,
  lease,
  ...row,
}));

const EMPTY = { row: { value: null, version: 0 }, applied: {}, begun: 0, running: 0 };

/** Its row at the first start is its disk's. */
export const database = machine({
  id: "database",
  context: ({ input: { disk } }) => ({ ...EMPTY, ...disk }),
  initial: "idle",
  on: { Update: [{ guard: "is new", actions: [...commit, confirm] }, { actions: confirm }] },
  states: {
    idle: { on: { Query: { target: "busy", actions: start } } },
    busy: {
      always: { guard: "none runs", target: "idle" },
      on: { Query: { actions: start }, answer: { actions: answer } },
    },
  },
});
