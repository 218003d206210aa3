/** A timeline that compares the service's leases with the periods in which each client believes it holds the lock. */
import {
  SECOND,
  type Color,
  type Micros,
  type NodeId,
  type Timeline,
  type VisualMetric,
} from "#sdk";
import { believesItHoldsLock, HOLDER, serviceOf } from "./selectors.ts";

interface Turn {
  readonly client: NodeId;
  readonly from: Micros;
  /** Null if the period hasn't ended. */
  readonly to: Micros | null;
}

interface Turns {
  readonly lent: readonly Turn[];
  readonly believed: readonly Turn[];
  readonly paused: readonly Turn[];
  readonly crashed: readonly Turn[];
}

/** The number of turns to draw. */
const SHOWN = 6;
/** The shortest time span that the figure covers. */
const SHORTEST = 4 * SECOND;
/** The fraction of extra time on the right, so that a period that just started is visible. */
const AHEAD = 0.1;

/** Blue, purple, and green. Orange would look too much like the red of a mistaken client. */
const COLORS = [1, 4, 3];

/** Starts or ends a client's period at `time`, depending on whether the client `has` the lock. */
function track(turns: readonly Turn[], client: NodeId | null, has: boolean, time: Micros) {
  const open = turns.find(({ to, client: whose }) => to === null && whose === client);
  if (has === (open !== undefined) || client === null) return turns;
  return has
    ? [...turns, { client, from: time, to: null }].slice(-SHOWN)
    : turns.map((turn) => (turn === open ? { ...turn, to: time } : turn));
}

export const lockTurns: VisualMetric<Turns> = {
  id: "turns",
  start: () => ({ lent: [], believed: [], paused: [], crashed: [] }),
  observe(state, { node }, world) {
    const { time } = world;
    let { lent, believed, paused, crashed } = state;
    for (const { spec, status } of world.nodes) {
      if (spec.kind !== HOLDER) continue;
      paused = track(paused, spec.id, status === "paused", time);
      crashed = track(crashed, spec.id, status === "crashed", time);
    }
    if (node?.spec.kind === HOLDER)
      believed = track(
        believed,
        node.spec.id,
        node.status !== "crashed" && believesItHoldsLock(node.stateName),
        time,
      );
    const holder = serviceOf(world)?.lease?.client ?? null;
    const before = lent.find(({ to }) => to === null)?.client ?? null;
    if (holder !== before) lent = track(track(lent, before, false, time), holder, true, time);
    const isSame =
      lent === state.lent &&
      believed === state.believed &&
      paused === state.paused &&
      crashed === state.crashed;
    return isSame ? state : { lent, believed, paused, crashed };
  },
  read: () => [],
  figure({ lent, believed, paused, crashed }, { time }) {
    if (lent.length === 0) return null;
    const from = lent[0]!.from;
    const clients = [...new Set([...lent, ...believed].map(({ client }) => client))].toSorted();
    const colorOf = (client: NodeId): Color => ({
      epoch: COLORS[clients.indexOf(client) % COLORS.length]!,
    });
    const mistaken = believed.some(
      (turn) => beliefsOf(turn, lent, colorOf(turn.client)).length > 1,
    );
    return {
      type: "times",
      title: "Who thinks they hold the lock",
      from,
      to: Math.max(time + (time - from) * AHEAD, from + SHORTEST),
      lines: [
        {
          label: "Real lease",
          // Each client gets a color, in case its name doesn't fit.
          spans: lent.map(({ client, ...turn }) => ({
            ...turn,
            text: client,
            ...colorOf(client),
          })),
        },
        ...clients.map((client): Timeline => ({
          label: `${client} thinks`,
          spans: believed
            .filter((turn) => turn.client === client)
            .flatMap((turn) => beliefsOf(turn, lent, colorOf(client)))
            .flatMap((span) =>
              withPauses(
                span,
                paused.filter((pause) => pause.client === client),
              ),
            )
            .concat(downtimeOf(client, crashed, from)),
        })),
      ],
      ...(mistaken ? { below: "Red: someone else has the lock." } : {}),
    };
  },
};

type Span = Timeline["spans"][number];

/** Returns the spans after `since` in which a client was down. */
function downtimeOf(client: NodeId, crashed: readonly Turn[], since: Micros): readonly Span[] {
  return crashed
    .filter((turn) => turn.client === client && (turn.to ?? Infinity) > since)
    .map(({ from, to }) => ({ from: Math.max(from, since), to, text: "crashed", tone: "crashed" }));
}

/** Splits a span at the given pauses, which are in order, and labels the parts that they cover. */
function withPauses(span: Span, pauses: readonly Turn[]): readonly Span[] {
  const end = span.to ?? Infinity;
  const pause = pauses.find(({ from, to }) => from < end && (to ?? Infinity) > span.from);
  if (!pause) return [span];
  const from = Math.max(span.from, pause.from);
  const resumed = pause.to !== null && pause.to < end ? pause.to : null;
  return [
    ...(from > span.from ? [{ ...span, to: from }] : []),
    { from, to: resumed ?? span.to, text: "frozen", tone: span.tone ?? "plain" },
    ...(resumed === null ? [] : withPauses({ ...span, from: resumed }, pauses)),
  ];
}

/** Splits a client's period where the lock was granted to another client, and colors the rest red. */
function beliefsOf(
  turn: Turn,
  leases: readonly Turn[],
  own: Color,
): readonly (Omit<Turn, "client"> & Color)[] {
  const { from, to } = turn;
  const other = leases.find(
    (lease) => lease.client !== turn.client && lease.from > from && lease.from < (to ?? Infinity),
  );
  if (!other) return [{ from, to, ...own }];
  return [
    { from, to: other.from, ...own },
    { from: other.from, to, tone: "traitor" },
  ];
}
