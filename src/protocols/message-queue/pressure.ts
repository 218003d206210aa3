/** Collects the facts for the pictures of why a queue exists, and of what its limit costs. */
import { defineChecks, figureMetric, fixedPicture, type Illustration, type Micros } from "#sdk";
import { queueOf } from "./selectors.ts";
import { capacityOf } from "./state.ts";
import type { logEvents } from "./text.ts";

interface Tally {
  readonly rejections: number;
  /** The most jobs that the queue has held at once. */
  readonly peak: number;
  /** The longest time from the broker accepting a job to a worker finishing it. */
  readonly longestWait: Micros;
}

export interface Pressure extends Tally {
  readonly length: number;
  readonly capacity: number;
  readonly isRush: boolean;
}

interface History extends Tally {
  readonly held: number;
  readonly accepted: readonly { readonly job: string; readonly time: Micros }[];
}

const MAX_ACCEPTED = 32;
const { defineMetric } = defineChecks<typeof logEvents>();

export const pressure = defineMetric<History>({
  id: "pressure",
  current: true,
  start: () => ({ accepted: [], held: 0, peak: 0, rejections: 0, longestWait: 0 }),
  on: {
    log: {
      accepted: (state, { job }, { time }) => ({
        ...state,
        held: state.held + 1,
        peak: Math.max(state.peak, state.held + 1),
        accepted: [...state.accepted, { job, time }].slice(-MAX_ACCEPTED),
      }),
      rejected: (state) => ({ ...state, rejections: state.rejections + 1 }),
      done(state, { job }, { time }) {
        const since = state.accepted.find((one) => one.job === job)?.time ?? time;
        return { ...state, longestWait: Math.max(state.longestWait, time - since) };
      },
      deleted: (state) => ({ ...state, held: state.held - 1 }),
    },
  },
  read: () => [],
  figure: ({ rejections, peak, longestWait }, world): Illustration<Pressure> => ({
    type: "illustration",
    name: "message-queue/limit",
    title: "How long should the queue be?",
    facts: {
      rejections,
      peak,
      longestWait,
      length: queueOf(world).length,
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
