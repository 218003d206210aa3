/** Collects the facts for the pictures of the time for which a primary can delay a request. */
import { defineChecks, type Illustration, type Micros, type NodeId } from "#sdk";
import { banksIn, type Bank, type Banks } from "./banks.ts";
import { MADE_UP } from "./byzantine-behaviors.ts";
import type { PbftMessage } from "./messages.ts";
import { stallOf, TIMEOUT, timeoutOf } from "./replica.ts";
import { replicas } from "./selectors.ts";
import { primaryOf } from "./state.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

/** When the first request reached the replicas, was proposed, and was executed or timed out at a backup. */
interface Wait {
  readonly arrived?: Micros;
  readonly proposed?: Micros;
  /** When the first pre-prepare arrived, and when the first replica had a certificate. */
  readonly heard?: Micros;
  readonly prepared?: Micros;
  readonly ended?: Micros;
  readonly isLate?: boolean;
}

export interface Stall extends Wait {
  readonly banks: readonly Bank[];
  readonly stall: Micros;
  readonly timeout: Micros;
}

/** Compares the primary's stall and the backups' wait for the first request with the timeout. */
export const waits = defineMetric<Wait>({
  id: "waits",
  current: true,
  start: () => ({}),
  on: {
    deliver: (wait, { time, data }) => ({
      arrived: time,
      ...(data.message.type === "PrePrepare" && { heard: time }),
      ...wait,
    }),
    log: {
      assigned: (wait, _, { time }) => ({ proposed: time, ...wait }),
      prepared: (wait, _, { time }) => ({ prepared: time, ...wait }),
      executed: (wait, _, { time }) => ({ ended: time, isLate: false, ...wait }),
      timeout: (wait, _, { time }) => ({ ended: time, isLate: true, ...wait }),
    },
  },
  // A figure is redrawn only when its metric's state changes, and any step can move the crown.
  step: (wait) => ({ ...wait }),
  read: () => [],
  figure: (wait, world): Illustration<Stall> => ({
    type: "illustration",
    name: "pbft/stall",
    title: "Will the backups wait?",
    facts: {
      ...wait,
      banks: banksIn(world, false).facts.banks,
      stall: stallOf(world.settings),
      timeout: TIMEOUT,
    },
  }),
});

/** One backup's wait for the first request in one view. */
interface Turn extends Pick<Wait, "heard" | "ended" | "isLate"> {
  readonly view: number;
  readonly began: Micros;
}

export interface Turns {
  readonly id: NodeId;
  readonly turns: readonly (Turn & { readonly primary: NodeId; readonly timeout: Micros })[];
}

const WAITER = "r3";
/** The picture has room for this many views. */
const TURNS = 3;

const endTurn = (turns: readonly Turn[], ended: Micros, isLate: boolean): readonly Turn[] =>
  turns.map((turn) => ({ ended, isLate, ...turn }));

/** Compares a backup's wait for the first request with its timeout, in one view after another. */
export const turns = defineMetric<readonly Turn[]>({
  id: "turns",
  current: true,
  start: () => [],
  on: {
    deliver(all, { node, time, data }) {
      if (node !== WAITER) return all;
      if (all.length === 0) return [{ view: 0, began: time }];
      return data.message.type === "PrePrepare" ? all.with(0, { heard: time, ...all[0]! }) : all;
    },
    log: {
      entered: (all, { view }, { node, time }) =>
        node === WAITER && all.length < TURNS && all.at(-1)?.isLate
          ? [...all, { view, began: time }]
          : all,
      executed: (all, _, { node, time }) => (node === WAITER ? endTurn(all, time, false) : all),
      timeout: (all, _, { node, time }) => (node === WAITER ? endTurn(all, time, true) : all),
    },
  },
  read: () => [],
  figure: (all, world): Illustration<Turns> => ({
    type: "illustration",
    name: "pbft/turns",
    title: "Will any primary be fast enough?",
    facts: {
      id: WAITER,
      turns: all.map((turn, attempts) => ({
        ...turn,
        primary: primaryOf({ replicas: replicas.names(world) }, turn.view),
        timeout: timeoutOf({ attempts }),
      })),
    },
  }),
});

/** Shows the banks with a stopwatch for the first request, whose wait is the final challenge's score. */
export const timedBanks = defineMetric<Pick<Banks, "wait" | "replies">>({
  id: "timed-banks",
  current: true,
  start: () => ({}),
  on: {
    call: (state, { time }) => ({ wait: { asked: time }, ...state }),
    return: (state, { time }) => ({ ...state, wait: { answered: time, ...state.wait! } }),
    deliver(state, { time, peer, data }) {
      const message = data.message as PbftMessage;
      if (message.type !== "Reply") return state;
      const reply = { at: time, isLie: message.result === MADE_UP };
      return { ...state, replies: { [peer!]: reply, ...state.replies } };
    },
  },
  step: (state) => ({ ...state }),
  read: () => [],
  figure(state, world): Illustration<Banks> {
    const picture = banksIn(world, false);
    return {
      ...picture,
      title: "How long can you keep c1 waiting?",
      facts: { ...picture.facts, ...state },
    };
  },
});
