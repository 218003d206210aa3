/**
 * A client that increments a stored count under the lock, as in Kleppmann 2016: acquire, read, work, write, release.
 * It's as careful as a client can be. It times its lease on its monotonic clock from the moment it asked, allows for
 * drift, and checks the lease once more before it writes.
 *
 * Time still passes between that check and the write's arrival (`lastStep` and the network), and a client that's
 * paused there doesn't notice. Only the storage can close that gap, by checking the fencing token.
 */
import {
  scaleByWorkload,
  between,
  lastOpNumber,
  protocol,
  type ProtocolNode,
  type Outcome,
  type Received,
  type Settings,
  type StepInput,
} from "#sdk";
import * as state from "./holder-state.ts";
import type { HolderConfig, HolderContext } from "./holder-state.ts";
import type { Contents, Grant, LeaseMessage, Refused, StorageAnswer } from "./messages.ts";
import type { logEvents } from "./text.ts";

const { machine, action, applySettings } = protocol<
  LeaseMessage,
  typeof logEvents,
  HolderContext
>()({
  initialContext: (boot) => ({
    id: boot.id,
    config: boot.config as HolderConfig,
    parameters: boot.settings.parameters,
    op: lastOpNumber(boot),
    asked: 0,
    ...state.NO_LEASE,
    last: null,
  }),
  durable: ["op"],
  guards: {
    "workload toggled": (holder, { settings }: { readonly settings: Settings }) =>
      state.hasWork(settings) !== state.hasWork(holder),
    "for this turn, unexpired": (holder, grant: Received<Grant>) => {
      const until = state.believedUntil(grant, holder.config);
      return grant.op === holder.op && state.leftAt({ ...holder, until }, grant.monotonic) > 0;
    },
    "for this turn": ({ op }, grant: Grant) => grant.op === op,
    "not the current token": ({ token }, grant: Grant) => grant.token !== token,
    "answers this turn": ({ op }, answer: StorageAnswer) => answer.op === op,
    "lease has time left": (holder, { monotonic }: StepInput) =>
      state.leftAt(holder, monotonic) > 0,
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
    // A client that writes late still waits for the reply, which may be a rejection.
    patience: (holder, _, { monotonic }) =>
      Math.max(holder.config.askAgain, state.leftAt(holder, monotonic)),
  },
});

type Holder = ProtocolNode<LeaseMessage, typeof logEvents, HolderContext>;

function logTurn(
  node: Holder,
  name: "holds" | "checked" | "done" | "lease-over" | "unanswered",
): void {
  const { op, token, read, until } = node.context;
  const left = until === null ? null : state.leftAt(node.context, node.monotonic);
  node.log(name, { op, token, read, left });
}

/** Records the turn's outcome in the history. */
function settle(
  node: Holder,
  outcome: Outcome,
  details?: { reason: string; answered?: boolean },
): void {
  const { op, token, read } = node.context;
  node.return({
    op,
    outcome,
    ...(outcome === "ok" ? { value: read! + 1 } : {}),
    data: { token, ...details },
  });
}

const startTurn = action((node) => {
  const op = node.context.op + 1;
  node.assign({ op, ...state.NO_LEASE });
  node.call(op, { f: "add" });
});

const requestLock = action((node) => {
  const { config, op } = node.context;
  node.assign({ asked: node.monotonic });
  node.send(config.lock, { type: "Acquire", op, asked: node.monotonic });
});

const acceptGrant = action((node, grant: Grant) => {
  const until = state.believedUntil(grant, node.context.config);
  node.assign({ token: grant.token, until, read: null });
  logTurn(node, "holds");
});

const logLateGrant = action((node, { token }: Grant) => node.log("granted-too-late", { token }));

const returnUnwanted = action((node, { token }: Grant) => {
  node.send(node.context.config.lock, { type: "Release", token });
});

const sendRead = action((node) => {
  const { config, op, token } = node.context;
  node.send(config.storage, { type: "Read", op, token: token! });
});

const rememberCount = action((node, { value }: Contents) => node.assign({ read: value }));

const logCheck = action((node) => logTurn(node, "checked"));

const sendWrite = action((node) => {
  const { config, op, token, read } = node.context;
  node.send(config.storage, { type: "Write", op, token: token!, value: read! + 1 });
});

const finishTurn = action((node) => {
  settle(node, "ok");
  node.send(node.context.config.lock, { type: "Release", token: node.context.token! });
  logTurn(node, "done");
  node.assign({ ...state.NO_LEASE, last: "ok" });
});

const stopWaiting = action((node) => {
  settle(node, "unknown", { reason: "the lease was over before an answer came", answered: false });
  logTurn(node, "unanswered");
  node.assign({ ...state.NO_LEASE, last: "unknown" });
});

const fenced = {
  guard: "answers this turn",
  target: "#holder.idle",
  actions: action((node, { newest }: Refused) => {
    settle(node, "fail", { reason: "the storage has heard from a newer holder", answered: true });
    node.log("fenced", { token: node.context.token, newest });
    node.assign({ ...state.NO_LEASE, last: "fail" });
  }),
} as const;

/** Gives up a turn whose lease expired on the client's clock before any write was sent. */
const stopsInTime = {
  target: "#holder.idle",
  actions: action((node) => {
    settle(node, "fail", { reason: "the lease was over before the write" });
    logTurn(node, "lease-over");
    node.assign({ ...state.NO_LEASE, last: "fail" });
  }),
} as const;

/** A client of the lock. Its node's `config` is a {@link HolderConfig}. */
export const holderNode = machine({
  id: "holder",
  initial: "idle",
  on: {
    // Release a grant that belongs to an earlier turn, so that other clients don't have to wait for it.
    Grant: { guard: "not the current token", actions: returnUnwanted },
  },
  states: {
    idle: {
      on: {
        settings: [
          { guard: "workload toggled", target: "idle", reenter: true, actions: applySettings() },
          { actions: applySettings() },
        ],
      },
      after: {
        nextTurn: {
          target: "waiting",
          actions: startTurn,
        },
      },
    },
    waiting: {
      entry: requestLock,
      on: {
        Grant: [
          {
            guard: "for this turn, unexpired",
            target: "holding",
            actions: acceptGrant,
          },
          // That lease has already expired on the client's clock, so the client keeps asking.
          {
            guard: "for this turn",
            actions: logLateGrant,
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
          entry: sendRead,
          on: {
            Contents: {
              guard: "answers this turn",
              target: "working",
              actions: rememberCount,
            },
            Refused: fenced,
          },
          after: { readAgain: { target: "reading", reenter: true }, leaseOver: stopsInTime },
        },
        working: {
          after: {
            workTime: [
              { guard: "lease has time left", target: "sending", actions: logCheck },
              stopsInTime,
            ],
            leaseOver: stopsInTime,
          },
        },
        sending: {
          after: { lastStep: "writing" },
        },
        writing: {
          entry: sendWrite,
          on: {
            Done: {
              guard: "answers this turn",
              target: "#holder.idle",
              actions: finishTurn,
            },
            Refused: fenced,
          },
          after: {
            writeAgain: { guard: "lease has time left", target: "writing", reenter: true },
            // The write may still arrive, so its outcome is unknown.
            patience: {
              target: "#holder.idle",
              actions: stopWaiting,
            },
          },
        },
      },
    },
  },
});
