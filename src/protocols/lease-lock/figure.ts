/** To whom the lock is lent, and who believes to hold it: trouble begins where two bars overlap. */
import {
  logEventMatcher,
  SECOND,
  type Color,
  type Micros,
  type NodeId,
  type Timeline,
  type VisualMetric,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { believesItHoldsLock, HOLDER, serviceOf } from "./selectors.ts";

interface Turn {
  readonly client: NodeId;
  readonly from: Micros;
  /** Null while it lasts. */
  readonly to: Micros | null;
}

interface Write {
  readonly client: NodeId;
  readonly value: number;
  readonly at: Micros;
}

interface Turns {
  readonly lent: readonly Turn[];
  readonly believed: readonly Turn[];
  readonly written: readonly Write[];
}

/** So many turns and writes are drawn. */
const SHOWN = 6;
/** So long are the lines at least. */
const SHORTEST = 4 * SECOND;
/** And go on for so much of their length, so that what has just begun can be seen. */
const AHEAD = 0.1;

const isLogEvent = logEventMatcher<typeof logEvents>();

/** The turns with one that goes on or ends now. */
function now(turns: readonly Turn[], client: NodeId | null, has: boolean, time: Micros) {
  const open = turns.find(({ to, client: whose }) => to === null && whose === client);
  if (has === (open !== undefined) || client === null) return turns;
  return has
    ? [...turns, { client, from: time, to: null }].slice(-SHOWN)
    : turns.map((turn) => (turn === open ? { ...turn, to: time } : turn));
}

export const lockTurns: VisualMetric<Turns> = {
  id: "turns",
  start: () => ({ lent: [], believed: [], written: [] }),
  observe(state, { node, events }, world) {
    if (!node) return state;
    const { time } = world;
    let { lent, believed, written } = state;
    if (node.spec.kind === HOLDER)
      believed = now(
        believed,
        node.spec.id,
        node.status !== "crashed" && believesItHoldsLock(node.stateName),
        time,
      );
    const holder = serviceOf(world)?.lease?.client ?? null;
    const before = lent.find(({ to }) => to === null)?.client ?? null;
    if (holder !== before) lent = now(now(lent, before, false, time), holder, true, time);
    for (const event of events) {
      const wrote = isLogEvent(event, "wrote");
      if (wrote)
        written = [
          ...written,
          { client: wrote.data.client, value: wrote.data.value ?? 0, at: time },
        ].slice(-SHOWN);
    }
    return lent === state.lent && believed === state.believed && written === state.written
      ? state
      : { lent, believed, written };
  },
  read: () => [],
  figure({ lent, believed, written }, { time }) {
    if (lent.length === 0) return null;
    const from = lent[0]!.from;
    const clients = [...new Set([...lent, ...believed].map(({ client }) => client))].toSorted();
    const mistaken = believed.some((turn) => beliefsOf(turn, lent).length > 1);
    return {
      type: "times",
      title: "Who has the lock, and who believes it",
      from,
      to: Math.max(time + (time - from) * AHEAD, from + SHORTEST),
      lines: [
        {
          label: "lock",
          // A colour for each client, so that one whose name has no room can be told from the others.
          spans: lent.map(({ client, ...turn }) => ({
            ...turn,
            text: client,
            epoch: clients.indexOf(client) + 1,
          })),
        },
        ...clients.map((client): Timeline => ({
          label: client,
          spans: believed
            .filter((turn) => turn.client === client)
            .flatMap((turn) => beliefsOf(turn, lent)),
          marks: written
            .filter((write) => write.client === client)
            .map(({ value, at }) => ({ at, text: String(value) })),
        })),
      ],
      ...(mistaken ? { below: "Red: the lock is lent to somebody else." } : {}),
    };
  },
};

/** A belief, and in another colour what of it is wrong because the lock is lent to somebody else. */
function beliefsOf(turn: Turn, leases: readonly Turn[]): readonly (Omit<Turn, "client"> & Color)[] {
  const { from, to } = turn;
  const other = leases.find(
    (lease) => lease.client !== turn.client && lease.from > from && lease.from < (to ?? Infinity),
  );
  if (!other) return [{ from, to, tone: "leader" }];
  return [
    { from, to: other.from, tone: "leader" },
    { from: other.from, to, tone: "traitor" },
  ];
}
