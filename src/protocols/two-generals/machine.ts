/**
 * Two generals and a chain of confirmations (Gray 1978). The first general sends its plan, the second confirms it, the first confirms
 * the confirmation, and so on, as often as the plan asks for. At dawn a general attacks if it has received every message that it
 * expects. The general that sends the last message expects none after it, and never learns whether it has arrived.
 */
import {
  listProtocol,
  numberOf,
  type Boot,
  type NodeEvent,
  type NodeId,
  type Settings,
} from "#sdk";
import { logEvents, type Known } from "./text.ts";
import { dawnOf, duskOf, nightAt } from "./schedule.ts";
import { TONIGHT_ONLY, WAIT_FOR_CONFIRMATION } from "./rules.ts";

/** “Attack at dawn.” It has the number 0. */
export interface Plan {
  readonly type: "Plan";
  readonly number: 0;
  readonly night: number;
  /** The number of the last confirmation. */
  readonly last: number;
}
/** “I have received number - 1.” */
export interface Confirmation extends Omit<Plan, "type" | "number"> {
  readonly type: "Confirmation";
  readonly number: number;
}
export type Letter = Plan | Confirmation;

/** What a general remembers. What it knows of tonight is on disk. */
export interface General extends Settings, Known {
  readonly other: NodeId;
  /** The first general makes the plan. */
  readonly plans: boolean;
}

export const GENERAL = "general";

function begin({ peers, members, id, settings, disk, monotonic }: Boot): General {
  const written = disk as Partial<Known>;
  const night = Math.max(nightAt(monotonic, settings), written.night ?? 0);
  return {
    ...settings,
    other: peers[0]!,
    plans: members[GENERAL]![0] === id,
    night,
    last: null,
    received: -1,
    ...(written.night === night && written),
  };
}

/** The number of the last message that a general waits for; -1: of none. */
export function awaited({ plans, last }: Pick<General, "plans" | "last">): number {
  const receivesOdd = plans ? 1 : 0;
  return last! % 2 === receivesOdd ? last! : last! - 1;
}

function isSure(general: General): boolean {
  const { last, received, rules } = general;
  if (last === null) return false;
  return rules[WAIT_FOR_CONFIRMATION] === false || received >= awaited(general);
}

const { machine, assign, persist, sendEach, log } = listProtocol<
  General,
  typeof logEvents,
  Letter
>()({
  guards: {
    // A plan on disk shows that the night has begun, whatever the clock says. A second plan could contradict the first.
    "it is night": ({ night, last, parameters }, { monotonic }: NodeEvent) =>
      last !== null ||
      (monotonic >= duskOf(night, { parameters }) && monotonic < dawnOf(night, { parameters })),
    "makes the plan": ({ plans }) => plans,
    "has all it waits for": isSure,
    "lacks a message": (general) => !isSure(general),
    "is of another night": ({ night, rules }, letter: Letter) =>
      rules[TONIGHT_ONLY] !== false && letter.night !== night,
    "has come before": ({ received }, { number }: Letter) => number <= received,
    "is the last": (_, { number, last }: Letter) => number >= last,
  },
  delays: {
    dawn: (general, _, { monotonic }) => Math.max(1, dawnOf(general.night, general) - monotonic),
    dusk: (general, _, { monotonic }) => Math.max(1, duskOf(general.night, general) - monotonic),
  },
});

const write = persist(({ night, last, received }) => ({ night, last, received }));
const logData = (_: General, { night, number }: Letter) => ({ night, number });
const known = ({ night, last, received }: General): Known => ({ night, last, received });

/** Sends the same message as often as the knob says: each copy takes its own way. */
const inCopies = (letter: (general: General) => Letter) =>
  sendEach((general) =>
    Array.from({ length: numberOf(general.parameters["copies"]) }, () => ({
      to: general.other,
      message: letter(general),
    })),
  );

const receive = [
  assign((_, { number, last }: Letter) => ({ received: number, last })),
  write,
  log("received", logData),
];

const atNight = [
  { guard: "is of another night", actions: log("outdated", logData) },
  { guard: "has come before" },
  { guard: "is the last", actions: receive },
  {
    actions: [
      ...receive,
      log("confirmed", ({ night, received }) => ({ night, number: received + 1 })),
      inCopies(({ night, last, received }) => ({
        type: "Confirmation",
        number: received + 1,
        night,
        last: last!,
      })),
    ],
  },
] as const;

/** At dawn the night is over, and nothing that was said in it counts any more. */
const forget = [
  assign((general, { monotonic }: NodeEvent) => ({
    night: Math.max(general.night + 1, nightAt(monotonic, general)),
    last: null,
    received: -1,
  })),
  write,
];

const tooLate = { actions: log("late", logData) };
const byDay = {
  after: {
    dusk: [
      {
        guard: "makes the plan",
        target: "waiting",
        actions: [
          assign(({ parameters }) => ({ last: numberOf(parameters["confirmations"]) })),
          write,
          log("planned", ({ night, last }) => ({ night, last: last! })),
          inCopies(({ night, last }) => ({ type: "Plan", number: 0, night, last: last! })),
        ],
      },
      { target: "waiting" },
    ],
  },
  on: { Plan: tooLate, Confirmation: tooLate },
} as const;

export const general = machine({
  id: "general",
  context: ({ input }) => ({ ...begin(input) }),
  initial: "starting",
  states: {
    starting: { always: [{ guard: "it is night", target: "waiting" }, { target: "camp" }] },
    camp: byDay,
    attacking: byDay,
    waiting: {
      always: { guard: "has all it waits for", target: "ready" },
      after: { dawn: { target: "camp", actions: [log("stayed", known), ...forget] } },
      on: { Plan: atNight, Confirmation: atNight },
    },
    ready: {
      always: { guard: "lacks a message", target: "waiting" },
      after: { dawn: { target: "attacking", actions: [log("attacked", known), ...forget] } },
      on: { Plan: atNight, Confirmation: atNight },
    },
  },
});
