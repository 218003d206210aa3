/** A close-up of the race between the first tail's lease and the master's timeout. */
import { defineChecks, formatSeconds, type Card, type Micros, type NodeId, type World } from "#sdk";
import { servers } from "./invariants.ts";
import { LEASE, MASTER, SILENCE, type ChainMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";

/** The times are simulated µs, and the close-up assumes that clocks don't drift. */
interface Countdowns {
  readonly tail: NodeId;
  /** How far the tail's monotonic clock was behind at its last heartbeat. */
  readonly offset: Micros;
  readonly leaseEnds: Micros;
  readonly timeoutEnds: Micros;
}

function countdown(ends: Micros, { time }: World, running: string, over: string): Card {
  const left = Math.max(0, ends - time);
  const card = { value: `${formatSeconds(left)} left`, meter: { value: left, max: SILENCE } };
  return left > 0
    ? { ...card, emblem: "hourglass-not-done", severity: "good", stamp: running }
    : { ...card, emblem: "locked", severity: "warning", stamp: over };
}

export const countdowns = defineChecks<typeof logEvents, ChainMessage>().defineMetric<Countdowns>({
  id: "countdowns",
  current: true,
  start: (world) => ({
    tail: servers.names(world).at(-1)!,
    offset: 0,
    leaseEnds: 0,
    timeoutEnds: SILENCE,
  }),
  on: {
    send: {
      Heartbeat: (state, { at }, { node, time }) =>
        node === state.tail ? { ...state, offset: time - at } : state,
    },
    deliver: {
      Heartbeat: (state, _, { peer, time }) =>
        peer === state.tail ? { ...state, timeoutEnds: time + SILENCE } : state,
      Chain: (state, { at }, { node }) =>
        node === state.tail && at !== null
          ? { ...state, leaseEnds: at + state.offset + LEASE }
          : state,
    },
  },
  read: () => [],
  figure({ tail, leaseEnds, timeoutEnds }, world) {
    const cards: Card[] = [
      {
        title: `${tail}’s lease`,
        tone: "candidate",
        ...countdown(leaseEnds, world, "answers reads", "stops answering"),
      },
      {
        title: `${MASTER}’s timeout`,
        tone: "follower",
        link: { sign: "<" },
        ...countdown(timeoutEnds, world, "still waiting", `replaces ${tail}`),
      },
    ];
    return { type: "cards", title: "Which runs out first?", rows: [{ cards }] };
  },
});
