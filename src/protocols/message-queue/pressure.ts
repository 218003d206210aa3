/** Collects the facts for the pictures of why a queue exists, and of what its limit costs. */
import { defineChecks, figureMetric, fixedPicture, type Illustration, type Micros } from "#sdk";
import { capacityOf } from "./state.ts";
import type { logEvents } from "./text.ts";

interface Tally {
  readonly rejections: number;
  /** The most jobs that the queue has held at once. */
  readonly peak: number;
  /** The longest time from the broker accepting a job to a worker finishing it. */
  readonly longestWait: Micros;
  /** The first few jobs, and whether the broker rejected each one when it first arrived. */
  readonly orders: readonly { readonly job: string; readonly wasRejected: boolean }[];
}

export interface Pressure extends Tally {
  readonly capacity: number;
  readonly isRush: boolean;
}

interface History extends Tally {
  readonly held: number;
  readonly accepted: readonly { readonly job: string; readonly time: Micros }[];
}

const MAX_ACCEPTED = 32;
const MAX_ORDERS = 6;
const { defineMetric } = defineChecks<typeof logEvents>();

const withOrder = ({ orders }: Tally, job: string, wasRejected: boolean): Tally["orders"] =>
  orders.length === MAX_ORDERS || orders.some((order) => order.job === job)
    ? orders
    : [...orders, { job, wasRejected }];

export const pressure = defineMetric<History>({
  id: "pressure",
  current: true,
  start: () => ({ accepted: [], orders: [], held: 0, peak: 0, rejections: 0, longestWait: 0 }),
  on: {
    log: {
      accepted: (state, { job }, { time }) => ({
        ...state,
        held: state.held + 1,
        orders: withOrder(state, job, false),
        peak: Math.max(state.peak, state.held + 1),
        accepted: [...state.accepted, { job, time }].slice(-MAX_ACCEPTED),
      }),
      rejected: (state, { job }) => ({
        ...state,
        rejections: state.rejections + 1,
        orders: withOrder(state, job, true),
      }),
      done(state, { job }, { time }) {
        const since = state.accepted.find((one) => one.job === job)?.time ?? time;
        return { ...state, longestWait: Math.max(state.longestWait, time - since) };
      },
      deleted: (state) => ({ ...state, held: state.held - 1 }),
    },
  },
  read: () => [],
  figure: ({ rejections, peak, longestWait, orders }, world): Illustration<Pressure> => ({
    type: "illustration",
    name: "message-queue/limit",
    title: "How long should the queue be?",
    facts: {
      rejections,
      peak,
      longestWait,
      orders,
      capacity: capacityOf(world.settings),
      isRush: world.settings.parameters["workload"] === "rush",
    },
  }),
});

export const jobOrder = fixedPicture("job-order", {
  name: "message-queue/order",
  title: "Fix the address, then send the ticket",
});

export const ledger = fixedPicture("ledger", {
  name: "message-queue/ledger",
  title: "Workers skip a job whose ID is on record",
});

export const door = fixedPicture("door", {
  name: "message-queue/door",
  title: "The door accepts each code once",
});

export const directCall = figureMetric("direct-call", (): Illustration<null> => ({
  type: "illustration",
  name: "message-queue/direct",
  title: "What if there were no queue?",
  facts: null,
}));
