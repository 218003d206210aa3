/**
 * A replica of PBFT as published in 1999, with signatures. 3f + 1 replicas execute the same requests in the same
 * order, even if f of them lie. The primary proposes an order, the backups cross-check it, and a timeout replaces a
 * primary that makes no progress.
 *
 * Unlike in the paper, lost messages are retransmitted (`status.ts`), and the primary also runs the timer. Without
 * that timer, it would wait forever if one backup had executed a request, one had left the view, and the third was
 * silent.
 */
import {
  MILLISECOND,
  power,
  protocol,
  SECOND,
  type Micros,
  type NodeId,
  type Received,
} from "#sdk";
import { adopt, countCheckpoint, isProven } from "./checkpoints.ts";
import type { logEvents } from "./text.ts";
import {
  assignmentText,
  digestOf,
  nameOf,
  type NewView,
  type PbftMessage,
  type PrePrepare,
  type Request,
  type State,
  type ViewChange,
  type Vote,
} from "./messages.ts";
import {
  accept,
  assignSequenceNumbers,
  awaitRequest,
  count,
  execute,
  isAuthentic,
  isExecuted,
  isPending,
} from "./ordering.ts";
import {
  acceptsSignature,
  isChanging,
  isInWindow,
  isPrimary,
  multicast,
  primaryOf,
  quorumOf,
  startReplica,
  type Replica,
  type ReplicaNode,
} from "./state.ts";
import { repeatFor, statusOf } from "./status.ts";
import {
  countChange,
  enter,
  isValidChange,
  isValidNewView,
  leaveFor,
  supporters,
} from "./view-change.ts";

/** The paper’s T, in local µs. */
export const TIMEOUT = SECOND;
/** The timeout doubles with each view that fails. */
export const timeoutOf = ({ attempts }: Pick<Replica, "attempts">): Micros =>
  TIMEOUT * power(2, Math.max(0, attempts - 1));
/** The delay before a status message. It leaves time to retransmit lost messages before the view timeout. */
const STATUS = 700 * MILLISECOND;

/** Returns how long the first replica delays each request while it's the primary. */
export const stallOf = ({ parameters }: Pick<Replica, "parameters">): Micros =>
  Number(parameters["stall"]) * MILLISECOND;

const { machine, action } = protocol<PbftMessage | Vote, typeof logEvents, Replica, PbftMessage>()({
  initialContext: startReplica,
  durable: [
    "view",
    "newView",
    "log",
    "prepared",
    "stable",
    "checkpoints",
    "executed",
    "done",
    "service",
  ],
  writeUnchanged: true,
  guards: {
    "is primary": isPrimary,
    "is backup": (replica) => !isChanging(replica) && !isPrimary(replica),
    "has left its view": isChanging,
    "lacks the client’s signature": (replica, request: Request) => !isAuthentic(replica, request),
    "is executed": (replica, request: Request) => isExecuted(replica, request),
    "client asks again": (replica, request: Received<Request>) =>
      request.from === request.client && isPending(replica, request),
    stalls: (replica, request: Request) =>
      stallOf(replica) > 0 && replica.id === replica.replicas[0] && !isPending(replica, request),
    "request is forged": (replica, { request }: PrePrepare) => !isAuthentic(replica, request),
    "number is free in this view": (
      replica,
      { view, seq, request, signature, from }: Received<PrePrepare>,
    ) =>
      view === replica.view &&
      from === primaryOf(replica, view) &&
      isInWindow(replica, seq) &&
      !replica.log[seq] &&
      acceptsSignature(replica, from, assignmentText(view, seq, digestOf(request)), signature),
    "is outdated": ({ view, changes }, change: ViewChange) =>
      change.view < view || change.view <= (changes[change.replica]?.view ?? 0),
    "proves its claims": (replica, change: ViewChange) => isValidChange(replica, change),
    "view is entered or past": (replica, { view }: NewView) =>
      view < replica.view || (view === replica.view && !isChanging(replica)),
    "follows from a quorum of view changes": (replica, newView: NewView) =>
      isValidNewView(replica, newView),
    "a quorum has signed it": (replica, { stable }: State) => isProven(replica, stable),
  },
});

/** Restarts a timer if the thing that it's waiting for has changed, or cancels it if `what` is null. */
function updateTimer(
  node: ReplicaNode,
  label: keyof Replica["timing"],
  what: string | null,
  delay: Micros,
) {
  const { timing } = node.context;
  if (timing[label] === what) return;
  node.assign({ timing: { ...timing, [label]: what } });
  if (what === null) node.cancelTimer(label);
  else node.setTimer(label, delay);
}

/** Identifies what the view timer waits for: the oldest request, or the new view once 2f + 1 want it (§4.5.2). */
function awaited(replica: Replica): string | null {
  const { view, pending } = replica;
  if (isChanging(replica)) return supporters(replica) >= quorumOf(replica) ? `view ${view}` : null;
  return pending[0] ? `${view} ${digestOf(pending[0])}` : null;
}

/** Executes and orders every request that is ready, then adjusts the timers to what the replica still waits for. */
function makeProgress(node: ReplicaNode): void {
  execute(node);
  assignSequenceNumbers(node);
  // With both quorums switched off, the primary commits what it assigns.
  execute(node);

  const replica = node.context;
  updateTimer(node, "viewTimeout", awaited(replica), timeoutOf(replica));
  const isWaiting =
    isChanging(replica) ||
    replica.pending.length > 0 ||
    Object.values(replica.log).some(({ phase }) => phase !== "committed");
  updateTimer(node, "status", isWaiting ? `${replica.view} ${replica.executed}` : null, STATUS);
}

/** Returns an action that handles an event and then makes whatever progress has become possible. */
const handle = <E>(handler: (node: ReplicaNode, event: E) => void) =>
  action((node, event: E) => {
    handler(node, event);
    makeProgress(node);
  });

const holdBack = handle((node, request: Request) => {
  const { client } = request;
  awaitRequest(node, request);
  node.assign({ held: [...node.context.held.filter((id) => id !== client), client] });
  node.setTimer("stall", stallOf(node.context), { id: `stall ${client}`, data: { client } });
});

const checkRequest = [
  { guard: "lacks the client’s signature" },
  {
    guard: "is executed",
    actions: action((node, { client, from }: Received<Request>) => {
      if (from === client) node.reply(node.context.service.replies[client]!);
    }),
  },
] as const;
const takeRequest = { actions: handle(awaitRequest) };
const takeVote = { actions: handle((node, vote: Received<Vote>) => count(node, vote.from, vote)) };
const refuse = (what: string) =>
  action((node, { from }: { readonly from: NodeId }) => node.log("refused", { what, from }));

const forwardToPrimary = action((node, { type, client, op, operation, signature }: Request) =>
  node.send(primaryOf(node.context, node.context.view), { type, client, op, operation, signature }),
);

const logForgery = action((node, { request, from }: Received<PrePrepare>) =>
  node.log("forged", { request: nameOf(digestOf(request)), client: request!.client, from }),
);

const toPrimary = { guard: "is primary", target: "primary" } as const;
const toBackup = { guard: "is backup", target: "backup" } as const;
const toChanging = { guard: "has left its view", target: "changing" } as const;

export const replica = machine({
  id: "replica",
  // After a restart, the replica asks the others what it missed.
  entry: handle((node) => {
    if (node.monotonic > 0) multicast(node, statusOf(node.context));
  }),
  initial: "backup",
  on: {
    Prepare: takeVote,
    Commit: takeVote,
    Checkpoint: { actions: handle((node, vote) => countCheckpoint(node, vote.from, vote)) },
    ViewChange: [
      { guard: "is outdated" },
      { guard: "proves its claims", actions: handle(countChange) },
      { actions: refuse("view-change") },
    ],
    NewView: [
      { guard: "view is entered or past" },
      { guard: "follows from a quorum of view changes", actions: handle(enter) },
      { actions: refuse("new-view") },
    ],
    Status: { actions: handle((node, status) => repeatFor(node, status.from, status)) },
    State: [
      {
        guard: "a quorum has signed it",
        actions: handle((node, { stable }) => adopt(node, stable)),
      },
      { actions: refuse("state") },
    ],
    viewTimeout: {
      actions: handle((node) => {
        const view = node.context.view + 1;
        node.log("timeout", { view });
        leaveFor(node, view);
      }),
    },
    status: {
      actions: handle((node) => {
        multicast(node, statusOf(node.context));
        node.assign({ timing: { ...node.context.timing, status: null } });
      }),
    },
    stall: {
      actions: handle((node, { client }: { readonly client: NodeId }) =>
        node.assign({ held: node.context.held.filter((id) => id !== client) }),
      ),
    },
  },
  states: {
    backup: {
      always: [toPrimary, toChanging],
      on: {
        Request: [
          ...checkRequest,
          { guard: "client asks again", actions: forwardToPrimary },
          takeRequest,
        ],
        PrePrepare: [
          { guard: "request is forged", actions: logForgery },
          { guard: "number is free in this view", actions: handle(accept) },
        ],
      },
    },
    primary: {
      always: [toBackup, toChanging],
      on: { Request: [...checkRequest, { guard: "stalls", actions: holdBack }, takeRequest] },
    },
    changing: { always: [toPrimary, toBackup], on: { Request: [...checkRequest, takeRequest] } },
  },
});
