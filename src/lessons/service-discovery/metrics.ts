/** Measures how often a list of a given age still works, next to the formula. */
import {
  badAbove,
  computedValue,
  currentMetric,
  defineChecks,
  describeLikelyRange,
  exp,
  faultAtStart,
  metricValue,
  numberOf,
  SECOND,
  tableFigure,
  withFirstFault,
  type Micros,
  type World,
} from "#sdk";
import type { LOGS, SandboxMessage } from "../../sandbox/index.ts";
import { addressOf, cachedList } from "./invariants.ts";
import { OLDEST_LIST } from "./text.ts";

const { defineMetric } = defineChecks<typeof LOGS, SandboxMessage>();

/**
 * Returns the probability that at least one of `tries` addresses still works, if lifetimes are exponential.
 * @param age - The list's age, in the same unit as the mean lifetime `life`, which can be Infinity.
 */
export function chanceAnswered(age: number, life: number, tries: number): number {
  const stale = 1 - exp(-age / life);
  let allStale = 1;
  for (let i = 0; i < tries; i++) allStale *= stale;
  return 1 - allStale;
}

/** The totals since a setting last changed. */
interface Tally {
  /** When the app last got a list and a request, in simulated µs. */
  readonly listAt: Micros;
  readonly requestAt: Micros | null;
  /** The requests that reached the app, with the sums of their list's ages and of their chances. */
  readonly received: number;
  readonly ages: Micros;
  readonly chances: number;
  /** How many lists they used. Requests that share a list tend to fail together, so only lists are independent trials. */
  readonly lists: number;
  readonly finished: number;
  readonly bought: number;
  readonly fault: string | null;
}

/** The formula ignores the time that messages take, so that has to be small next to the list's age. */
const negligible = ({ settings }: World) =>
  [0, numberOf(settings.parameters["refresh"]) / 50] as const;

function newTally(world: World, listAt = 0): Tally {
  const { traffic, retries } = world.settings.parameters;
  const fault =
    traffic === OLDEST_LIST && retries === "2"
      ? "the next list arrives before the second retry"
      : faultAtStart(world, negligible(world));
  return {
    listAt,
    requestAt: null,
    received: 0,
    ages: 0,
    chances: 0,
    lists: 0,
    finished: 0,
    bought: 0,
    fault,
  };
}

const percent = (part: number, all: number) =>
  all === 0 ? null : Math.round((1_000 * part) / all) / 10;

export const answered = defineMetric<Tally>({
  id: "answered",
  start: (world) => newTally(world),
  measuredAt: ({ requestAt }) => requestAt,
  staleAfter: 40 * SECOND,
  on: {
    intervention: (tally, { data: { what } }, world) =>
      what.type === "set" || what.type === "rule" ? newTally(world, tally.listAt) : tally,
    deliver: {
      Reply: (tally, { result }, { time }) => (result.members ? { ...tally, listAt: time } : tally),
      Call(tally, _, { node, time }, world) {
        if (node !== "app") return tally;
        const { life, retries } = world.settings.parameters;
        const tries = Math.min(numberOf(retries) + 1, cachedList(world).length);
        const age = time - tally.listAt;
        const chance = chanceAnswered(age, life === "forever" ? Infinity : numberOf(life), tries);
        const { received, ages, chances } = tally;
        return {
          ...tally,
          requestAt: time,
          received: received + 1,
          ages: ages + age,
          chances: chances + chance,
          lists: tally.lists + Number((tally.requestAt ?? -1) < tally.listAt),
        };
      },
    },
    return: (tally, { data }) => ({
      ...tally,
      finished: tally.finished + 1,
      bought: tally.bought + (data.outcome === "ok" ? 1 : 0),
    }),
  },
  step: (tally, step, world) => withFirstFault(tally, step, world, negligible(world)),
  read: ({ bought, finished, chances, received, fault }) => [
    metricValue("measured", "Got a ticket", percent(bought, finished), { unit: "%" }),
    computedValue("computed", "Predicted by the formula", percent(chances, received), fault, {
      unit: "%",
    }),
  ],
  figure({ bought, finished, chances, received, ages, lists, fault }) {
    const cell = (value: number | null) => (value === null ? "–" : `${value}%`);
    const rows = [
      ["Measured", cell(percent(bought, finished))],
      ["Computed", cell(fault === null ? percent(chances, received) : null)],
    ] as const;
    const range = fault === null ? describeLikelyRange(lists, chances / received) : "";
    const below = `${finished} requests, average list age ${(ages / Math.max(1, received) / SECOND).toFixed(1)} s. ${range}`;
    return tableFigure("Requests that got a ticket", rows, { below, fault });
  },
});

export const listHealth = currentMetric("list", (world) => {
  const list = cachedList(world);
  const wrong = list.filter(([server, address]) => addressOf(world, server) !== address);
  return [
    metricValue("cached", "Addresses in the app’s list", list.length),
    metricValue("wrong", "Wrong addresses", wrong.length, badAbove(0)),
  ];
});

/** Counts the entries that the registry has dropped, by whether their server was running at the time. */
export const dropped = defineMetric<{ readonly healthy: number; readonly down: number }>({
  id: "dropped",
  current: true,
  start: () => ({ healthy: 0, down: 0 }),
  on: {
    log: {
      deregistered: ({ healthy, down }, { instance }, _, world) =>
        world.node(instance).status === "up"
          ? { healthy: healthy + 1, down }
          : { healthy, down: down + 1 },
    },
  },
  read: ({ healthy, down }) => [
    metricValue("dropped-healthy", "Servers dropped while healthy", healthy, { kind: "current" }),
    metricValue("dropped-down", "Servers dropped while down", down, { kind: "current" }),
  ],
});
