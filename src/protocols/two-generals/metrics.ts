/** Shows the messages of the last few nights, and compares the outcomes of all nights with the formula. */
import {
  axis,
  defineChecks,
  errorCount,
  measuredSeries,
  metricValue,
  plural,
  publishedSeries,
  anyFault,
  computedValue,
  formulaNote,
  numberOf,
  type Card,
  type Figure,
  type Illustration,
  type TableRow,
  type World,
  type Micros,
  type StepView,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { outcomeProbabilities, type Probabilities } from "./probabilities.ts";
import { atDawn, BEFORE_DAWN, dawnFault, type Dawn, type Outcome } from "./outcome.ts";
import type { Letter } from "./machine.ts";
import { DAY, LONGEST_NIGHT, nightLength } from "./schedule.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

const ENDS = {
  both: { title: "Both attack", emblem: "trophy", severity: "good" },
  alone: { title: "One alone", emblem: "skull", severity: "bad" },
  nobody: { title: "Neither", emblem: "tent", severity: "warning" },
} as const;
const endOf = ({ attackers }: Outcome): keyof Probabilities =>
  attackers.length === 2 ? "both" : attackers.length === 1 ? "alone" : "nobody";

export interface Night {
  readonly night: number;
  readonly last: number;
  readonly received: number;
  readonly end: string;
}
interface Nights extends Dawn {
  readonly nights: readonly Night[];
}

/** With more acknowledgments than this, the table counts the messages instead of listing them. */
const MAX_LISTED = 3;

/** Updates the record of one night. */
const updateNight = (state: Nights, night: number, change: Partial<Night>): Nights => ({
  ...state,
  nights: state.nights.map((entry) => (entry.night === night ? { ...entry, ...change } : entry)),
});

/** Returns a row that shows who received each message. A message in flight names no one, and a lost one is crossed out. */
function rowOf({ night, last, received, end }: Night, { packets, nodes }: World): TableRow {
  const isInFlight = (number: number): boolean =>
    [...packets.values()].some(({ message }) => {
      const letter = message as Letter;
      return letter.night === night && letter.number === number;
    });
  const cells = Array.from({ length: last + 1 }, (_, number) => {
    if (number > received + 1) return null;
    const receiver = number % 2 === 0 ? 1 : 0;
    const text = nodes[receiver]!.spec.id;
    // Each general has a color, which makes it easy to compare what it knew on different nights.
    if (number <= received) return { text, epoch: receiver + 1 };
    return isInFlight(number)
      ? { text: "…", state: "open" as const }
      : { text, state: "gone" as const };
  });
  return { label: `night ${night}`, cells, note: end };
}

/** Draws a table of who received each message. */
function tableOf(nights: readonly Night[], world: World): Figure {
  const most = Math.max(...nights.map(({ last }) => last));
  if (most > MAX_LISTED)
    return {
      type: "table",
      title: "Messages that arrived",
      rows: nights.map(({ night, last, received, end }) => ({
        label: `night ${night}`,
        cells: [{ text: `${received + 1} of ${last + 1}` }],
        note: end,
      })),
    };
  return {
    type: "table",
    title: "Who received each message",
    columns: Array.from({ length: most + 1 }, (_, i) => (i === 0 ? "plan" : `ack ${i}`)),
    rows: nights.map((night) => rowOf(night, world)),
  };
}

/** Creates a figure of the messages of the last `shown` nights. */
export const lastNights = (id: string, shown: number, draw = tableOf) =>
  defineMetric<Nights>({
    id,
    start: () => ({ ...BEFORE_DAWN, nights: [] }),
    on: {
      log: {
        planned: (state, { night, last }) => ({
          ...state,
          nights: [...state.nights.slice(1 - shown), { night, last, received: -1, end: "" }],
        }),
        received: (state, { night, number }) => updateNight(state, night, { received: number }),
        ...atDawn<Nights, never>((state, outcome) => {
          const end = endOf(outcome);
          const description = {
            both: "both attack",
            alone: `${outcome.attackers[0]} alone!`,
            nobody: "both stay",
          }[end];
          return updateNight(state, outcome.night, { end: description });
        }),
      },
    },
    read: () => [],
    figure: ({ nights }, world) => (nights.length === 0 ? null : draw(nights, world)),
  });

/** The nights under one setting. Nights that the formula doesn't cover are counted separately. */
export interface Tried extends Probabilities {
  readonly loss: number;
  readonly confirmations: number;
  readonly copies: number;
  /** The assumption of the formula that failed on these nights, or null. */
  readonly fault: string | null;
}
interface Tally extends Dawn {
  /** The counts for each setting, with the latest setting last. */
  readonly tried: readonly Tried[];
  /** The setting when the current night's plan was sent, with the first fault since then. Null without a plan. */
  readonly tonight: Setting | null;
  readonly countedAt: Micros | null;
}

/** Interventions of these types change the fate of a single message or timer. */
const MANUAL = new Set(["drop", "delay", "duplicate", "fire"]);

/** The formula assumes that the only fault is random loss, at one rate, and that the whole chain fits into the night. */
function formulaFault(tonight: Setting, { events }: StepView, world: World): string | null {
  const { network, settings } = world;
  const off = Object.keys(settings.rules).find((rule) => !settings.rules[rule]);
  if (off !== undefined) return `the rule “${off}” is off`;
  if (events.some(({ type, data }) => type === "intervention" && MANUAL.has(data.what.type)))
    return "you interfered with a message or a timer";
  if (events.some(({ type }) => type === "restart")) return "a general was down";
  const { loss, copies } = settingOf(world, tonight.confirmations);
  if (loss !== tonight.loss || copies !== tonight.copies)
    return "a setting changed during the night";
  if (loss !== network.link(1, 0)!.conditions.loss) return "the loss rate differs by direction";
  const maxDelay = Math.floor((nightLength(settings) - 1) / (tonight.confirmations + 1));
  return dawnFault(world) ?? anyFault(world, { maxDelay, maxLoss: 1, maxDuplication: 0 });
}

function settingOf({ network, nodes, settings }: World, confirmations: number): Setting {
  const [first, second] = nodes;
  const { loss } = network.link(first!.index, second!.index)!.conditions;
  return { loss, confirmations, copies: numberOf(settings.parameters["copies"]), fault: null };
}
type Setting = Omit<Tried, keyof Probabilities>;

const isSame = (a: Setting, b: Setting): boolean =>
  a.loss === b.loss &&
  a.confirmations === b.confirmations &&
  a.copies === b.copies &&
  a.fault === b.fault;
const nightsOf = ({ both, alone, nobody }: Probabilities): number => both + alone + nobody;
/** Converts a fraction to a percentage with one decimal place. */
const percent = (fraction: number): number => Math.round(1_000 * fraction) / 10;
const percentOf = (tried: Tried, end: keyof Probabilities): number =>
  percent(tried[end] / nightsOf(tried));
const expected = ({ loss, confirmations, copies }: Setting): Probabilities =>
  outcomeProbabilities(loss, confirmations, copies);

export const tally = defineMetric<Tally>({
  id: "tally",
  start: () => ({ ...BEFORE_DAWN, tried: [], tonight: null, countedAt: null }),
  on: {
    log: {
      planned: (state, { last }, _, world) => ({ ...state, tonight: settingOf(world, last) }),
      ...atDawn<Tally, never>((state, outcome, world) => {
        const setting = state.tonight;
        if (setting === null || outcome.last < 0) return { ...state, tonight: null };
        const before = state.tried.find((tried) => isSame(tried, setting));
        const counted = { ...setting, both: 0, alone: 0, nobody: 0, ...before };
        const now = { ...counted, [endOf(outcome)]: counted[endOf(outcome)] + 1 };
        const tried = [...state.tried.filter((other) => other !== before), now];
        return { ...state, tried, tonight: null, countedAt: world.time };
      }),
    },
  },
  step(state, step, world) {
    const { tonight } = state;
    if (tonight === null || tonight.fault !== null) return state;
    const fault = formulaFault(tonight, step, world);
    return fault === null ? state : { ...state, tonight: { ...tonight, fault } };
  },
  measuredAt: ({ countedAt }) => countedAt,
  staleAfter: LONGEST_NIGHT + 2 * DAY,
  read({ tried }) {
    const now = tried.at(-1);
    if (!now) return [];
    return [
      metricValue("nights", "nights", nightsOf(now)),
      metricValue("alone", "one attacks alone", percentOf(now, "alone"), { unit: "%" }),
      computedValue("formula", "computed", percent(expected(now).alone), now.fault, { unit: "%" }),
    ];
  },
  plots({ tried }) {
    const now = tried.at(-1);
    if (!now) return [];
    const comparable = tried
      .filter((entry) => isSame({ ...now, confirmations: entry.confirmations }, entry))
      .toSorted((a, b) => a.confirmations - b.confirmations);
    const most = Math.max(10, comparable.at(-1)!.confirmations);
    const formula = Array.from({ length: most + 1 }, (_, k): [number, number] => [
      k,
      percent(expected({ ...now, confirmations: k }).alone),
    ]);
    return [
      {
        id: "alone",
        title: "How often one general attacks alone",
        x: axis("acknowledgments", { from: 0, to: most }),
        y: axis("nights", { unit: "%", from: 0 }),
        series: [
          measuredSeries(
            "run",
            "counted",
            "points",
            comparable.map((entry) => [entry.confirmations, percentOf(entry, "alone")]),
          ),
          ...(now.fault === null ? [publishedSeries("formula", "computed", "line", formula)] : []),
        ],
        ...(now.fault !== null && { note: formulaNote(now.fault) }),
      },
    ];
  },
  figure({ tried }) {
    const now = tried.at(-1);
    if (!now) return null;
    const ends = ["both", "alone", "nobody"] as const;
    const cards = ends.map((end): Card => ({
      ...ENDS[end],
      value: `${percentOf(now, end)}%`,
      meter: { value: percentOf(now, end), max: 100 },
    }));
    return {
      type: "cards",
      title: plural(nightsOf(now), "{n} night", "{n} nights"),
      rows: [{ cards }],
      ...(now.fault !== null && { below: formulaNote(now.fault) }),
    };
  },
});

export type Calendar = Omit<Tried, "loss" | "fault">;

/** Draws the percentage of nights that ended in each way. */
export const calendar = {
  ...tally,
  id: "calendar",
  read: () => [],
  plots: () => [],
  figure({ tried }: Tally, world: World): Illustration<Calendar> {
    // A toy replays its run from the beginning, and its handles must stay on the screen before the first dawn.
    const now = tried.at(-1);
    const { confirmations, copies } =
      now ?? settingOf(world, numberOf(world.settings.parameters["confirmations"]));
    const shareOf = (end: keyof Probabilities) => (now ? percentOf(now, end) : 0);
    return {
      type: "illustration",
      name: "two-generals/calendar",
      title: "How the nights end",
      facts: {
        both: shareOf("both"),
        alone: shareOf("alone"),
        nobody: shareOf("nobody"),
        confirmations,
        copies,
      },
    };
  },
};

interface LastDawn extends Dawn {
  readonly end: keyof Probabilities | null;
}

/** Reports how the latest night ended. */
export const lastDawn = defineMetric<LastDawn>({
  id: "last-dawn",
  start: () => ({ ...BEFORE_DAWN, end: null }),
  on: { log: atDawn<LastDawn, never>((state, outcome) => ({ ...state, end: endOf(outcome) })) },
  read: ({ end }) => [
    errorCount("lone-attack", "lone attacks at the last dawn", Number(end === "alone")),
    metricValue("no-attack", "attacks called off at the last dawn", Number(end === "nobody")),
  ],
});
