/**
 * The rules for membership changes (Ongaro & Ousterhout 2014, §6; Ongaro 2014, §4). The cluster changes one server at a
 * time, or any number of servers by joint consensus. A new server first catches up as a non-voter (Ongaro 2014,
 * §4.2.1). A leader starts a change only after it has committed the previous change and an entry from its own term
 * (Ongaro, raft-dev, July 2015).
 */
import {
  jointConfiguration,
  entriesAfter,
  formatValue,
  isJoint,
  isVoter,
  lastIndex,
  membersOf,
  ruleOn,
  votersOnly,
  type Configuration,
  type NodeId,
  type Operation,
} from "#sdk";
import type { Answer, ChangeRejection, Request } from "./messages.ts";
import { ownTermCommitted } from "./replication.ts";
import type { CatchingUp, Patch, RaftContext } from "./state.ts";

/** The number of quorum checks after which a leader stops waiting for new servers to catch up. */
const MAX_CATCH_UP_CHECKS = 4;

export function isChange(operation: Operation): boolean {
  return operation.f === "add" || operation.f === "remove" || operation.f === "members";
}

/**
 * Returns the voters after a request such as `add n4`, `remove n1`, or `members n1+n4+n5`, or null if the request names
 * no server.
 */
function requestedVoters(
  voters: readonly NodeId[],
  operation: Operation,
): readonly NodeId[] | null {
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

/**
 * Decides how to handle a membership request. Returns either the next configuration or an answer that changes nothing.
 */
export function planChange(
  context: RaftContext,
  operation: Operation,
): { readonly next: Configuration } | { readonly answer: Answer } {
  const { configuration, index } = context.members;
  const voters = requestedVoters(configuration.voters, operation);
  const known = [context.id, ...context.peers];
  if (voters === null || voters.some((server) => !known.includes(server)))
    return refused("unknown-server");
  const inProgress = isJoint(configuration) || index > context.commitIndex;
  if (context.catchingUp !== null) return refused("change-under-way");
  if (inProgress && ruleOn(context, "commit-before-next-change"))
    return refused("change-under-way");
  if (!ownTermCommitted(context) && ruleOn(context, "noop-before-change"))
    return refused("no-own-commit");
  if (voters.length === 0) return refused("nobody-left");
  const added = voters.filter((server) => !configuration.voters.includes(server));
  const removed = configuration.voters.filter((server) => !voters.includes(server));
  if (added.length + removed.length === 0) return { answer: { value: voters.join(" ") } };
  if (context.parameters["method"] === "joint") {
    // Joint configurations can't be nested, no matter which rules are off.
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
 * Returns whether the leader is already handling this membership request, either because its new servers are catching
 * up or because it's in the log and hasn't been answered yet.
 */
export function isInProgress(context: RaftContext, { client, op }: Request): boolean {
  const same = (request: Request | null) => request?.client === client && request.op === op;
  if (context.catchingUp && same(context.catchingUp.request)) return true;
  const { log, commitIndex, members } = context;
  // A joint configuration doesn't complete its request, even after it commits.
  const decided = isJoint(members.configuration)
    ? Math.min(commitIndex, members.index - 1)
    : commitIndex;
  return entriesAfter(log, Math.max(decided, log.baseIndex), Infinity).some(
    ({ command }) => command.is === "configuration" && same(command.request),
  );
}

/** Starts a change to the configuration `next`. Its new servers have to catch up before it's appended. */
export function beginCatchUp(context: RaftContext, next: Configuration, request: Request): Patch {
  const members = membersOf(context.members.configuration);
  // A leader that is added back during its own removal already has the log.
  const servers = membersOf(next).filter(
    (server) => !members.includes(server) && server !== context.id,
  );
  const goal = lastIndex(context.log);
  const catchingUp: CatchingUp = { servers, goal, next, request, checks: 0 };
  return {
    catchingUp,
    // A new server may have been a member before, so forget any progress from that time.
    nextIndex: { ...context.nextIndex, ...Object.fromEntries(servers.map((s) => [s, goal + 1])) },
    matchIndex: { ...context.matchIndex, ...Object.fromEntries(servers.map((s) => [s, 0])) },
  };
}

/** Returns whether the new servers of the pending change have enough of the log to become members. */
export function caughtUp({ catchingUp, matchIndex }: RaftContext): boolean {
  return (
    catchingUp !== null &&
    catchingUp.servers.every((server) => (matchIndex[server] ?? 0) >= catchingUp.goal)
  );
}

/** Returns whether the current quorum check is the last one that the pending change can wait for. */
export function catchUpTimedOut({ catchingUp }: RaftContext): boolean {
  return catchingUp !== null && catchingUp.checks + 1 >= MAX_CATCH_UP_CHECKS;
}

/** Returns whether a joint configuration is committed, which lets the leader append the new one (§6). */
export function isJointCommitted(context: RaftContext): boolean {
  const { configuration, index } = context.members;
  return isJoint(configuration) && index <= context.commitIndex;
}

/** Returns whether a configuration without this leader is committed, which means that it must step down (§6). */
export function wasRemoved(context: RaftContext): boolean {
  const { configuration, index } = context.members;
  return (
    index <= context.commitIndex && !isJoint(configuration) && !isVoter(configuration, context.id)
  );
}
