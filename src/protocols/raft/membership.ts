/**
 * How the cluster's members change (Ongaro & Ousterhout 2014, §6; Ongaro 2014, §4): one server at a time, or any number
 * by joint consensus. A new server first catches up without a vote (§4.2.1 of the dissertation). A leader changes nothing
 * before it has committed an entry of its own term (Ongaro, raft-dev, July 2015) and the change before.
 */
import {
  jointConfiguration,
  entriesAfter,
  formatValue,
  isJoint,
  isVoter,
  lastIndex,
  finalConfiguration,
  membersOf,
  ruleOn,
  votersOnly,
  type Configuration,
  type NodeId,
  type Operation,
  type Received,
} from "#sdk";
import type { Answer, ChangeRejection, ClientRequest, Request } from "./messages.ts";
import { appendCommand, ownTermCommitted } from "./replication.ts";
import type { CatchingUp, Patch, RaftContext } from "./state.ts";

/** Waiting longer than so many quorum checks, a change is given up. */
const TIMEOUT = 4;

export function isChange(operation: Operation): boolean {
  return operation.f === "add" || operation.f === "remove" || operation.f === "members";
}

/** The voters that a change asks for: `add n4`, `remove n1`, `members n1+n4+n5`; null where it names nobody. */
function wanted(voters: readonly NodeId[], operation: Operation): readonly NodeId[] | null {
  const named = formatValue(operation.value ?? "")
    .split("+")
    .filter((server) => server !== "");
  if (named.length === 0) return null;
  switch (operation.f) {
    case "add":
      return [...new Set([...voters, ...named])];
    case "remove":
      return voters.filter((server) => !named.includes(server));
    default:
      return [...new Set(named)];
  }
}

/** What a leader makes of a request for a change: the configuration to append, or an answer that changes nothing. */
export function plannedChange(
  context: RaftContext,
  operation: Operation,
): { readonly next: Configuration } | { readonly answer: Answer } {
  const { configuration, index } = context.members;
  const voters = wanted(configuration.voters, operation);
  const known = [context.id, ...context.peers];
  if (voters === null || voters.some((server) => !known.includes(server)))
    return refused("unknown-server");
  const underWay = isJoint(configuration) || index > context.commitIndex;
  if (context.catchingUp !== null) return refused("change-under-way");
  if (underWay && ruleOn(context, "commit-before-next-change")) return refused("change-under-way");
  if (!ownTermCommitted(context) && ruleOn(context, "noop-before-change"))
    return refused("no-own-commit");
  if (voters.length === 0) return refused("nobody-left");
  const added = voters.filter((server) => !configuration.voters.includes(server));
  const removed = configuration.voters.filter((server) => !voters.includes(server));
  if (added.length + removed.length === 0) return { answer: { value: voters.join(" ") } };
  if (context.parameters["method"] === "joint") {
    // Two joint phases at once have no meaning, whatever the rules.
    if (isJoint(configuration)) return refused("change-under-way");
    return {
      next: ruleOn(context, "joint-consensus")
        ? jointConfiguration(configuration, voters)
        : votersOnly(voters),
    };
  }
  return added.length + removed.length > 1
    ? refused("not-one-server")
    : { next: votersOnly(voters) };
}

function refused(rejection: ChangeRejection): { readonly answer: Answer } {
  return { answer: { value: null, refusal: rejection } };
}

/**
 * Whether the leader is at work on this very request: its new servers catch up, or it stands in the log undecided. A copy
 * of it waits for the same answer.
 */
export function isUnderWay(context: RaftContext, { client, op }: Request): boolean {
  const same = (request: Request | null) => request?.client === client && request.op === op;
  if (context.catchingUp && same(context.catchingUp.request)) return true;
  const { log, commitIndex, members } = context;
  // A joint configuration has decided nothing yet, also when it is committed.
  const decided = isJoint(members.configuration)
    ? Math.min(commitIndex, members.index - 1)
    : commitIndex;
  return entriesAfter(log, Math.max(decided, log.baseIndex), Infinity).some(
    ({ command }) => command.is === "configuration" && same(command.request),
  );
}

/**
 * Answers a request without changing the members. That goes through the log like a change, so that a late copy of the request
 * gets the same answer: who has been refused will not see the change made after all.
 */
export function appendAnswer(
  context: RaftContext,
  { from: client, op, operation }: Received<ClientRequest>,
): Patch {
  const plan = plannedChange(context, operation);
  return "answer" in plan
    ? appendCommand(context, { is: "answer", client, op, ...plan.answer })
    : {};
}

/** Gives up a change whose new servers have not caught up in time. */
export function giveUpChange(context: RaftContext): Patch {
  const { request } = context.catchingUp!;
  const given = { ...context, catchingUp: null };
  const { answer } = refused("catch-up-failed");
  return {
    catchingUp: null,
    heard: [],
    ...appendCommand(given, { is: "answer", ...request, ...answer }),
  };
}

/** A change begins: new servers are to catch up first. */
export function beginChange(
  context: RaftContext,
  { from: client, op, operation }: Received<ClientRequest>,
): Patch {
  const plan = plannedChange(context, operation);
  if (!("next" in plan)) return {};
  const { next } = plan;
  const members = membersOf(context.members.configuration);
  // A leader on its way out that is called back holds the log already.
  const servers = membersOf(next).filter(
    (server) => !members.includes(server) && server !== context.id,
  );
  const goal = lastIndex(context.log);
  const catchingUp: CatchingUp = { servers, goal, next, request: { client, op }, checks: 0 };
  return {
    catchingUp,
    // They may have been members before; what they hold is not known.
    nextIndex: { ...context.nextIndex, ...Object.fromEntries(servers.map((s) => [s, goal + 1])) },
    matchIndex: { ...context.matchIndex, ...Object.fromEntries(servers.map((s) => [s, 0])) },
  };
}

/** Whether the servers of the change under way hold enough of the log to become members. */
export function caughtUp({ catchingUp, matchIndex }: RaftContext): boolean {
  return (
    catchingUp !== null &&
    catchingUp.servers.every((server) => (matchIndex[server] ?? 0) >= catchingUp.goal)
  );
}

/** Whether a change has waited for its new servers long enough, with this quorum check. */
export function waitedEnough({ catchingUp }: RaftContext): boolean {
  return catchingUp !== null && catchingUp.checks + 1 >= TIMEOUT;
}

/** The new configuration enters the log, and counts from now on. */
export function appendChange(context: RaftContext): Patch {
  const { next: configuration, request } = context.catchingUp!;
  const begun = { ...context, catchingUp: null };
  return {
    catchingUp: null,
    ...appendCommand(begun, { is: "configuration", configuration, request }),
  };
}

/** §6: the joint configuration is committed, so that the new one may follow. */
export function jointCommitted(context: RaftContext): boolean {
  const { configuration, index } = context.members;
  return isJoint(configuration) && index <= context.commitIndex;
}

/** The joint phase ends: the new configuration alone enters the log. Who asked for the change is answered once it is committed. */
export function appendLeaveJoint(context: RaftContext): Patch {
  const joint = context.log.entries[context.members.index - context.log.baseIndex - 1]?.command;
  const request = joint?.is === "configuration" ? joint.request : null;
  const configuration = finalConfiguration(context.members.configuration);
  return appendCommand(context, { is: "configuration", configuration, request });
}

/** §6: a leader that is not in the committed configuration steps down. */
export function hasLeft(context: RaftContext): boolean {
  const { configuration, index } = context.members;
  return (
    index <= context.commitIndex && !isJoint(configuration) && !isVoter(configuration, context.id)
  );
}
