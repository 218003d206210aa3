/**
 * A client of the lock that counts in a storage: a turn takes the lock, reads the count, works, and writes one more (the example of
 * Kleppmann 2016: read, modify, write under a lock). It does what a careful client can: it counts its lease by its monotonic clock, from when it asked, cuts
 * it short by what clocks may differ, gives up when it is over, and looks at the clock once more before it writes.
 *
 * Between that look and the arrival of its write time passes all the same: here the last step, in which the request is made and sent.
 * A client that stands still in it does not know. No look at a clock closes that gap; the storage does, by the token.
 */
import {
  scaleByWorkload,
  between,
  lastOpNumber,
  listProtocol,
  type Outcome,
  type Received,
  type Settings,
  type StepInput,
} from "#sdk";
import * as state from "./holder-state.ts";
import type { HolderConfig, HolderContext } from "./holder-state.ts";
import type { Contents, Grant, LeaseMessage, Refused, StorageAnswer } from "./messages.ts";
import type { logEvents } from "./text.ts";

const builder = listProtocol<HolderContext, typeof logEvents, LeaseMessage>()({
  guards: {
    "workload turned": (holder, { settings }: { readonly settings: Settings }) =>
      state.hasWork(settings) !== state.hasWork(holder),
    "for this turn, and not over": (holder, grant: Received<Grant>) => {
      const until = state.believedUntil(grant, holder.config);
      return grant.op === holder.op && state.leftAt({ ...holder, until }, grant.monotonic) > 0;
    },
    "for this turn": ({ op }, grant: Grant) => grant.op === op,
    "not what it holds": ({ token }, grant: Grant) => grant.token !== token,
    "answers this": ({ op }, answer: StorageAnswer) => answer.op === op,
    "lease not over": (holder, { monotonic }: StepInput) => state.leftAt(holder, monotonic) > 0,
  },
  delays: {
    nextTurn(holder, random) {
      const { firstTurn, pauseLow, pauseHigh } = holder.config;
      if (!state.hasWork(holder)) return state.NEVER;
      return holder.op === 0
        ? firstTurn
        : scaleByWorkload(between(random, pauseLow, pauseHigh), holder.parameters["workload"]);
    },
    askAgain: ({ config }) => config.askAgain,
    readAgain: ({ config }) => config.askAgain,
    writeAgain: ({ config }) => config.askAgain,
    workTime: state.workTime,
    lastStep: ({ config }) => config.lastStep,
    leaseOver: (holder, _, { monotonic }) => Math.max(1, state.leftAt(holder, monotonic)),
    // A node that comes late waits for an answer all the same: it may have been refused.
    patience: (holder, _, { monotonic }) =>
      Math.max(holder.config.askAgain, state.leftAt(holder, monotonic)),
  },
});
const { call, assign, applySettings, log, persist } = builder;

const send = (to: "lock" | "storage", message: (holder: HolderContext) => LeaseMessage) =>
  builder.send((holder) => ({ to: holder.config[to], message: message(holder) }));

const returnUnwanted = builder.send(({ config }, { token }: Grant) => ({
  to: config.lock,
  message: { type: "Release", token },
}));

const logTurn = (name: "holds" | "checked" | "done" | "lease-over" | "unanswered") =>
  log(name, (holder, { monotonic }: StepInput) => {
    const { op, token, read, until } = holder;
    return { op, token, read, left: until === null ? null : state.leftAt(holder, monotonic) };
  });

const settle = (outcome: Outcome, details?: { reason: string; answered?: boolean }) =>
  builder.return(({ op, token, read }) => ({
    op,
    outcome,
    ...(outcome === "ok" ? { value: read! + 1 } : {}),
    data: { token, ...details },
  }));

const end = (last: Outcome) => assign(() => ({ ...state.NO_LEASE, last }));

const fenced = {
  guard: "answers this",
  target: "#holder.idle",
  actions: [
    settle("fail", { reason: "the storage has heard from a newer holder", answered: true }),
    log("fenced", ({ token }, { newest }: Refused) => ({ token, newest })),
    end("fail"),
  ],
} as const;

/** Its lease is over by its own clock, and nothing was sent that could still take effect. */
const stopsInTime = {
  target: "#holder.idle",
  actions: [
    settle("fail", { reason: "the lease was over before the write" }),
    logTurn("lease-over"),
    end("fail"),
  ],
} as const;

/** A client of the lock. `config` of its node is {@link HolderConfig}. */
export const holderNode = builder.machine({
  id: "holder",
  context: ({ input }) => ({
    id: input.id,
    config: input.config as HolderConfig,
    parameters: input.settings.parameters,
    op: lastOpNumber(input),
    asked: 0,
    ...state.NO_LEASE,
    last: null,
  }),
  initial: "idle",
  on: {
    // For a turn that is over, or a copy of what it once held: others need not wait for it.
    Grant: { guard: "not what it holds", actions: returnUnwanted },
  },
  states: {
    idle: {
      on: {
        settings: [
          { guard: "workload turned", target: "idle", reenter: true, actions: applySettings() },
          { actions: applySettings() },
        ],
      },
      after: {
        nextTurn: {
          target: "waiting",
          actions: [
            assign(({ op }) => ({ op: op + 1, ...state.NO_LEASE })),
            // Before it is used: a node that forgets a number might use it for another turn.
            persist(({ op }) => ({ op })),
            call(({ op }) => ({ op, operation: { f: "add" } })),
          ],
        },
      },
    },
    waiting: {
      entry: [
        assign((_, { monotonic }) => ({ asked: monotonic })),
        send("lock", ({ op, asked }) => ({ type: "Acquire", op, asked })),
      ],
      on: {
        Grant: [
          {
            guard: "for this turn, and not over",
            target: "holding",
            actions: [
              assign(({ config }, grant: Grant) => ({
                token: grant.token,
                until: state.believedUntil(grant, config),
                read: null,
              })),
              logTurn("holds"),
            ],
          },
          // By its own clock that lease is over already. It goes on asking.
          {
            guard: "for this turn",
            actions: log("granted-too-late", (_, { token }: Grant) => ({ token })),
          },
          { actions: returnUnwanted },
        ],
      },
      after: { askAgain: { target: "waiting", reenter: true } },
    },
    holding: {
      initial: "reading",
      states: {
        reading: {
          entry: send("storage", ({ op, token }) => ({ type: "Read", op, token: token! })),
          on: {
            Contents: {
              guard: "answers this",
              target: "working",
              actions: assign((_, { value }: Contents) => ({ read: value })),
            },
            Refused: fenced,
          },
          after: { readAgain: { target: "reading", reenter: true }, leaseOver: stopsInTime },
        },
        working: {
          after: {
            workTime: [
              { guard: "lease not over", target: "sending", actions: logTurn("checked") },
              stopsInTime,
            ],
            leaseOver: stopsInTime,
          },
        },
        sending: {
          after: { lastStep: "writing" },
        },
        writing: {
          entry: send("storage", ({ op, token, read }) => ({
            type: "Write",
            op,
            token: token!,
            value: read! + 1,
          })),
          on: {
            Done: {
              guard: "answers this",
              target: "#holder.idle",
              actions: [
                settle("ok"),
                send("lock", ({ token }) => ({ type: "Release", token: token! })),
                logTurn("done"),
                end("ok"),
              ],
            },
            Refused: fenced,
          },
          after: {
            writeAgain: { guard: "lease not over", target: "writing", reenter: true },
            // What it has sent may still arrive: it cannot know.
            patience: {
              target: "#holder.idle",
              actions: [
                settle("unknown", {
                  reason: "the lease was over before an answer came",
                  answered: false,
                }),
                logTurn("unanswered"),
                end("unknown"),
              ],
            },
          },
        },
      },
    },
  },
});
