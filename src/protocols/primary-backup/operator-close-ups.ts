/** A close-up of what the operator knows about the primary. */
import {
  defineChecks,
  formatSeconds,
  nodeSelectors,
  type Card,
  type Micros,
  type World,
} from "#sdk";
import type { ReplicationMessage } from "./messages.ts";
import type { OperatorConfig } from "./operator.ts";
import { OPERATOR } from "./selectors.ts";
import type { logEvents } from "./text.ts";

const configOf = (world: World) => nodeSelectors(OPERATOR).one(world).spec.config as OperatorConfig;

/** The most pings that a close-up has room for. */
const MAX_PINGS = 4;

/** The operator's dealings with the first primary. */
interface Failover {
  /** Whether each of the latest pings was answered. */
  readonly pings: readonly boolean[];
  readonly heardAt: Micros;
  readonly suspected: boolean;
}

function silenceOf({ heardAt, suspected }: Failover, world: World): Card {
  const max = configOf(world).suspicion;
  const value = suspected ? max : Math.min(max, world.time - heardAt);
  const seconds = formatSeconds(Math.round(value / 100_000) * 100_000);
  return { emblem: "stopwatch", value: seconds, meter: { value, max }, tone: "candidate" };
}

/** Shows everything that the operator knows about the first primary: which pings it answered, and how long it has been silent. */
export const pings = defineChecks<typeof logEvents, ReplicationMessage>().defineMetric<Failover>({
  id: "pings",
  current: true,
  start: () => ({
    pings: [],
    heardAt: 0,
    suspected: false,
  }),
  on: {
    send: {
      Ping: (state, { primary }, { peer }) =>
        state.suspected || peer !== primary
          ? state
          : { ...state, pings: [...state.pings, false].slice(-MAX_PINGS) },
    },
    deliver: {
      Pong: (state, { primary }, { time }) =>
        state.suspected || !primary
          ? state
          : { ...state, heardAt: time, pings: [...state.pings.slice(0, -1), true] },
    },
    log: {
      suspects: (state) => ({ ...state, suspected: true }),
    },
  },
  read: () => [],
  figure(state, world) {
    const { first } = configOf(world);
    const tokens = state.pings.map((answered) => ({
      emblem: answered ? "check-mark-button" : "white-question-mark",
      ...(!answered && ({ severity: "warning" } as const)),
    }));
    const cards: Card[] = [
      { title: `Pings to ${first}`, tone: "candidate", tokens },
      { title: "Silence", ...silenceOf(state, world), link: { sign: "to" } },
      {
        title: "Its guess",
        tone: "candidate",
        link: { sign: "to" },
        ...(state.suspected
          ? { emblem: "cross-mark", severity: "warning", stamp: `${first} crashed` }
          : { emblem: "crown", stamp: `${first} is up` }),
      },
    ];
    return { type: "cards", title: "What the operator knows", rows: [{ cards }] };
  },
});
