/** Collects the facts for the charts: what each isolation level allows, and how every schedule turns out. */
import { figureMetric, nodeSelectors, type Illustration } from "#sdk";
import { ORDERS, type Tester } from "./tester.ts";

const ANOMALIES = ["dirty read", "non-repeatable read", "lost update", "phantom", "write skew"];

/** The anomalies that each of this database's levels allows. */
export const ALLOWED: Readonly<Record<string, readonly string[]>> = {
  "read-uncommitted": ANOMALIES,
  "read-committed": ANOMALIES.slice(1),
  "repeatable-read": ["phantom"],
  "snapshot-isolation": ["write skew"],
  serializable: [],
};

export interface Levels {
  readonly anomalies: readonly string[];
  readonly levels: readonly { readonly name: string; readonly allows: readonly string[] }[];
}

const LEVELS = Object.entries(ALLOWED).map(([id, allows]) => ({
  name: id[0]!.toUpperCase() + id.slice(1).replace("-isolation", "").replace("-", " "),
  allows,
}));

export const levels = figureMetric("levels", (): Illustration<Levels> => ({
  type: "illustration",
  name: "isolation/levels",
  title: "Can it happen at this level?",
  facts: { anomalies: ANOMALIES, levels: LEVELS },
}));

/** The part of the chart that has been covered after three levels, and after four. */
export const tallies = [3, 4].map((count) =>
  figureMetric(`tally-${count}`, (): Illustration<Levels> => ({
    type: "illustration",
    name: "isolation/tally",
    title: "So far: can it happen at this level?",
    facts: { anomalies: ANOMALIES.slice(0, count), levels: LEVELS.slice(0, count) },
  })),
);

/** These pictures show cases that this database doesn't simulate. */
export const examples = [
  figureMetric("menu", (): Illustration<null> => ({
    type: "illustration",
    name: "isolation/menu",
    title: "Puzzle: if dirty writes were allowed, could orders mix?",
    facts: null,
  })),
  figureMetric("rounds", (): Illustration<null> => ({
    type: "illustration",
    name: "isolation/rounds",
    title: "Puzzle: Ann moves patients while Bob counts them",
    facts: null,
  })),
  figureMetric("tickets", (): Illustration<null> => ({
    type: "illustration",
    name: "isolation/tickets",
    title: "If the database used timestamps",
    facts: null,
  })),
];

export interface Nights {
  /** Each schedule, as whether each step is Ann's, and whether it went wrong (null until it has run). */
  readonly schedules: readonly {
    readonly steps: readonly boolean[];
    readonly isWrong: boolean | null;
  }[];
}

const testers = nodeSelectors<Tester>("tester");

export const nights = figureMetric("nights", (world): Illustration<Nights> | null => {
  const [tester] = testers.all(world);
  if (!tester) return null;
  const results = testers.getContext(tester)?.results ?? [];
  const schedules = ORDERS.map((order, i) => ({
    steps: order.map((step) => step === "a"),
    isWrong: i < results.length ? Boolean(results[i]) : null,
  }));
  return {
    type: "illustration",
    name: "isolation/nights",
    title: "Every schedule",
    facts: { schedules },
  };
});
