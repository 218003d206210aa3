/** What the store's chart asks of a replica, by name, and how long it waits. */
import { listProtocol, ruleOn } from "#sdk";
import { changesLocalCopy, conflictBetween, conflictsBetween } from "./merging.ts";
import type { StoreMessage, SyncReply } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { givesUp, primaryOf, storedByView, syncSettled, viewAnsweredSync } from "./one-site.ts";
import { owed, settlesHint } from "./local-copy.ts";
import { behind, isForCurrentRequest, queryAnswered, storedByMajority } from "./register.ts";
import { isCopy, requestOf, type IncomingRequest } from "./requests.ts";
import { switchesTo, type Changed } from "./settings.ts";
import type { ReplicaContext } from "./state.ts";

export const store = listProtocol<ReplicaContext, typeof logEvents, StoreMessage>()({
  guards: {
    "to CP": (replica, event: Changed) => switchesTo(replica, event, "CP"),
    "to AP": (replica, event: Changed) => switchesTo(replica, event, "AP"),
    "to CA": (replica, event: Changed) => switchesTo(replica, event, "CA"),
    "set to CP": ({ mode }) => mode === "CP",
    "set to AP": ({ mode }) => mode === "AP",
    "answered before": ({ answers }, message: IncomingRequest) => {
      const { client, op } = requestOf(message);
      return answers[client]?.op === op;
    },
    "asked before": isCopy,
    "operation waiting": ({ queue }) => queue.length > 0,
    "about this operation": isForCurrentRequest,
    "brings nothing new": (replica, brought: Parameters<typeof changesLocalCopy>[1]) =>
      !changesLocalCopy(replica, brought),
    "conflicts with own copy": (replica, brought: Parameters<typeof conflictBetween>[1]) =>
      conflictBetween(replica, brought) !== null,
    "conflicts with own copies": (replica, brought: Parameters<typeof conflictsBetween>[1]) =>
      conflictsBetween(replica, brought).length > 0,
    "round answered with conflicts": (replica, reply: SyncReply) =>
      replica.sync?.round === reply.round && conflictsBetween(replica, reply).length > 0,
    "asks to read": (_, message: IncomingRequest) => requestOf(message).f === "read",
    "query majority": queryAnswered,
    "read finds old copies": (replica) =>
      queryAnswered(replica) && replica.current!.request.f === "read" && behind(replica).length > 0,
    "store majority": storedByMajority,
    "read without write-back": (replica) =>
      queryAnswered(replica) &&
      replica.current!.request.f === "read" &&
      !ruleOn(replica, "write-back"),
    "hints pending": (replica) => owed(replica).length > 0,
    "no hints": (replica) => owed(replica).length === 0,
    "has it all": settlesHint,
    "somebody is silent": ({ silencePolicy, silent }) =>
      silencePolicy === "stop" && silent.length > 0,
    "everybody answers": ({ silencePolicy, silent }) =>
      silencePolicy !== "stop" || silent.length === 0,
    "gives somebody up": givesUp,
    "is primary": (replica) => primaryOf(replica) === replica.id,
    "is not primary": (replica) => primaryOf(replica) !== replica.id,
    "view not compared": ({ synced }) => !synced,
    "read waiting": ({ queue }) => queue[0]?.f === "read",
    "write waiting": ({ queue }) => queue[0]?.f === "write",
    "stored by the whole view": storedByView,
    "copies agree": (replica) => viewAnsweredSync(replica) && syncSettled(replica),
    "copies differed": (replica) => viewAnsweredSync(replica) && !syncSettled(replica),
    "of this round": ({ sync }, { round }: SyncReply) => sync?.round === round,
  },
  delays: {
    patience: ({ times }) => times.timeout,
    forwardPatience: ({ times }) => times.forwardTimeout,
    resendInterval: ({ times }) => times.resend,
    hintInterval: ({ times }) => times.hint,
    heartbeatInterval: ({ times }) => times.heartbeat,
    grudge: ({ times }) => times.grudge,
  },
});
