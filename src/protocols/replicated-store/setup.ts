/** A replica's initial state, guards, and timers. */
import { protocol, ruleOn } from "#sdk";
import type { StoreMessage, SyncReply } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { primaryOf, storedByView, syncSettled, viewAnsweredSync } from "./primary.ts";
import { owed, settlesHint } from "./local-copy.ts";
import { behind, isForCurrentRequest, queryAnswered, storedByMajority } from "./register.ts";
import { isCopy, requestOf, type IncomingRequest } from "./requests.ts";
import { switchesTo, type Changed } from "./settings.ts";
import { startState, type ReplicaContext } from "./state.ts";

export const store = protocol<StoreMessage, typeof logEvents, ReplicaContext>()({
  initialContext: startState,
  durable: ["issued", "copies", "hints", "asked"],
  guards: {
    "to CP": (replica, event: Changed) => switchesTo(replica, event, "CP"),
    "to AP": (replica, event: Changed) => switchesTo(replica, event, "AP"),
    "to CA": (replica, event: Changed) => switchesTo(replica, event, "CA"),
    "set to CP": ({ mode }) => mode === "CP",
    "set to AP": ({ mode }) => mode === "AP",
    "already answered": ({ answers }, message: IncomingRequest) => {
      const { client, op } = requestOf(message);
      return answers[client]?.op === op;
    },
    "already received": isCopy,
    "operation waiting": ({ queue }) => queue.length > 0,
    "about this operation": isForCurrentRequest,
    "is a read": (_, message: IncomingRequest) => requestOf(message).f === "read",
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
    "covers the hint": settlesHint,
    "a replica is silent": ({ silencePolicy, silent }) =>
      silencePolicy === "stop" && silent.length > 0,
    "no replica is silent": ({ silencePolicy, silent }) =>
      silencePolicy !== "stop" || silent.length === 0,
    "is primary": (replica) => primaryOf(replica) === replica.id,
    "is not primary": (replica) => primaryOf(replica) !== replica.id,
    "view not compared": ({ synced }) => !synced,
    "read waiting": ({ queue }) => queue[0]?.f === "read",
    "write waiting": ({ queue }) => queue[0]?.f === "write",
    "stored by the whole view": storedByView,
    "copies agree": (replica) => viewAnsweredSync(replica) && syncSettled(replica),
    "copies differed": (replica) => viewAnsweredSync(replica) && !syncSettled(replica),
    "about this round": ({ sync }, { round }: SyncReply) => sync?.round === round,
  },
  delays: {
    patience: ({ times }) => times.timeout,
    forwardPatience: ({ times }) => times.forwardTimeout,
    resendInterval: ({ times }) => times.resend,
    hintInterval: ({ times }) => times.hint,
    heartbeatInterval: ({ times }) => times.heartbeat,
    refusalNotice: ({ times }) => times.refusalNotice,
  },
});
