/** Collects the facts for the pictures that each explain one idea. */
import {
  figureMetric,
  fixedPicture,
  defineChecks,
  numberOf,
  type Illustration,
  type Micros,
  type NodeId,
} from "#sdk";
import type { Entry } from "./messages.ts";
import { MAIL, topicIn } from "./metrics.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

/** The most attempts that the picture has room for. */
const MAX_TRIES = 3;

/** One time that a mailer processed an event, and whether the table would already have had its ID. */
export interface Attempt {
  readonly node: NodeId;
  readonly offset: number;
  readonly key: string;
  readonly isRepeat: boolean;
}

/** Lists the first few processed events, which a puzzle about tables of order IDs delivers again. The protocol keeps no table. */
export const savedIds = defineMetric<readonly (Entry & { readonly node: NodeId })[]>({
  id: "saved-ids",
  start: () => [],
  on: {
    log: {
      processed: (tries, { group, ...entry }, { node }) =>
        group === MAIL && tries.length < MAX_TRIES ? [...tries, { ...entry, node }] : tries,
    },
  },
  read: () => [],
  figure: (tries): Illustration<readonly Attempt[]> => ({
    type: "illustration",
    name: "publish-subscribe/ledger",
    title: "What if each mailer checks the order’s ID first?",
    facts: tries.map(({ node, offset, key, op }, i) => ({
      node,
      offset,
      key,
      isRepeat: tries.slice(0, i).some((one) => one.op === op),
    })),
  }),
});

/** Lists the customers in the first log, for a picture of what other subscriptions would deliver. */
export const filters = figureMetric("filters", (world): Illustration<readonly string[]> => ({
  type: "illustration",
  name: "publish-subscribe/filters",
  title: "What if there were other subscriptions?",
  facts: topicIn(world)
    .logs[0]!.slice(0, 3)
    .map(({ key }) => key),
}));

const routing = (id: string, hasFilters: boolean) =>
  figureMetric(id, (): Illustration<boolean> => ({
    type: "illustration",
    name: "publish-subscribe/routing",
    title: "What if there were four brokers?",
    facts: hasFilters,
  }));

/** These pictures show cases that the lesson doesn't simulate. */
export const whatIfs = [
  fixedPicture("direct-calls", {
    name: "publish-subscribe/direct",
    title: "What if there were no broker?",
  }),
  routing("flooding", false),
  routing("routing", true),
  figureMetric("cleanup", (): Illustration<null> => ({
    type: "illustration",
    name: "publish-subscribe/cleanup",
    title: "Another topic: address changes",
    facts: null,
  })),
];

export interface Waits {
  readonly batch: number;
  /** The time from the log to the coupon, for each of the last ten coupons. */
  readonly waits: readonly Micros[];
  readonly longest: Micros;
}

interface Orders extends Pick<Waits, "waits"> {
  readonly logged: readonly { readonly op: Entry["op"]; readonly time: Micros }[];
}

const MAX_LOGGED = 64;

export const waits = defineMetric<Orders>({
  id: "waits",
  start: () => ({ logged: [], waits: [] }),
  on: {
    log: {
      appended: (all, { op }, { time }) => ({
        ...all,
        logged: [...all.logged, { op, time }].slice(-MAX_LOGGED),
      }),
      processed(all, { group, op }, { time }) {
        const order = all.logged.find((one) => one.op === op);
        return order && group === MAIL
          ? { ...all, waits: [...all.waits, time - order.time].slice(-10) }
          : all;
      },
    },
  },
  read: () => [],
  figure: (all, { settings }): Illustration<Waits> => ({
    type: "illustration",
    name: "publish-subscribe/waits",
    title: "Seconds that the last ten customers waited",
    facts: {
      batch: numberOf(settings.parameters["batch"]),
      waits: all.waits,
      longest: Math.max(0, ...all.waits),
    },
  }),
});
