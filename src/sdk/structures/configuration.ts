/**
 * Cluster membership (Ongaro & Ousterhout 2014, §6; Ongaro 2014, §4), modeled on etcd's Raft. A configuration has
 * voters, non-voting learners, and, during joint consensus, the voters of the outgoing configuration. All values are
 * immutable, and every list is sorted by name.
 */
export interface Configuration {
  /** The voters. During joint consensus, these are the voters of the new configuration (`C_new`). */
  readonly voters: readonly string[];
  /** The voters of the old configuration (`C_old`) during joint consensus. Otherwise empty. */
  readonly outgoing: readonly string[];
  /** The servers that replicate the log but don't vote. */
  readonly learners: readonly string[];
  /**
   * The voters that will become learners when joint consensus ends. They wait here because a server can't be a voter
   * and a learner at the same time.
   */
  readonly learnersNext: readonly string[];
  /**
   * Whether the leader leaves the joint configuration automatically. This module stores the flag but doesn't act on
   * it.
   */
  readonly autoLeave: boolean;
}

/** The leader's view of a member's replication progress. */
export interface Progress {
  /** The last index known to agree with the leader's log. */
  readonly match: number;
  /** The index of the next entry to send. */
  readonly next: number;
}

/** A configuration, together with the leader's progress record for each member. */
export interface Membership {
  readonly configuration: Configuration;
  readonly progress: Readonly<Record<string, Progress>>;
}

/** One step of a membership change. A null `server` marks a canceled step, which does nothing. */
export interface MemberChange {
  /**
   * The server's new role, or `absent` to remove it from the cluster. `update` has no effect here, because it only
   * changes metadata that is stored elsewhere.
   */
  readonly make: "voter" | "learner" | "absent" | "update";
  readonly server: string | null;
}

/** The reason that a membership change was rejected. */
export interface ChangeRejected {
  readonly refused: string;
}

/** A membership with no servers. A new cluster starts with it, and so does a server that is waiting to be added. */
export const EMPTY_MEMBERSHIP: Membership = { configuration: votersOnly([]), progress: {} };

/** Returns a configuration with these voters and no other members. */
export function votersOnly(voters: readonly string[]): Configuration {
  return {
    voters: sortedUnique(voters),
    outgoing: [],
    learners: [],
    learnersNext: [],
    autoLeave: false,
  };
}

/** Returns whether the configuration is in joint consensus. */
export function isJoint(configuration: Configuration): boolean {
  return configuration.outgoing.length > 0;
}

/** Returns whether a server is a voter in either the new or the outgoing configuration. */
export function isVoter({ voters, outgoing }: Configuration, server: string): boolean {
  return voters.includes(server) || outgoing.includes(server);
}

/** Returns the voters of both the new and the outgoing configuration. */
export function votersOf({ voters, outgoing }: Configuration): readonly string[] {
  return outgoing.length === 0 ? voters : sortedUnique([...voters, ...outgoing]);
}

/** Returns every server that receives the log: the voters of both configurations, plus the learners. */
export function membersOf(configuration: Configuration): readonly string[] {
  const { learners } = configuration;
  const voters = votersOf(configuration);
  return learners.length === 0 ? voters : sortedUnique([...voters, ...learners]);
}

/**
 * Applies membership changes without joint consensus. At most one voter can be added or removed, so that every old
 * majority overlaps every new one (Ongaro 2014, §4.1). The leader starts replicating to a new server at the log index
 * `lastIndex`.
 */
export function simpleChange(
  membership: Membership,
  changes: readonly MemberChange[],
  lastIndex: number,
): Membership | ChangeRejected {
  const before = membership.configuration;
  if (isJoint(before)) return { refused: "can't apply simple config change in joint config" };
  const after = applyChanges(membership, changes, lastIndex);
  const { voters } = after.configuration;
  if (voters.length === 0) return { refused: "removed all voters" };
  const moved = without(voters, before.voters).length + without(before.voters, voters).length;
  if (moved > 1) return { refused: "more than one voter changed without entering joint config" };
  return after;
}

/**
 * Enters joint consensus (§6, from `C_old` to `C_old,new`). The current voters become the outgoing voters, and the
 * changes apply to the new configuration.
 */
export function enterJoint(
  { configuration, progress }: Membership,
  changes: readonly MemberChange[],
  lastIndex: number,
  autoLeave = false,
): Membership | ChangeRejected {
  if (isJoint(configuration)) return { refused: "config is already joint" };
  if (configuration.voters.length === 0) return { refused: "can't make a zero-voter config joint" };
  const joint = { ...configuration, outgoing: configuration.voters, autoLeave };
  const after = applyChanges({ configuration: joint, progress }, changes, lastIndex);
  return after.configuration.voters.length === 0 ? { refused: "removed all voters" } : after;
}

/** Leaves joint consensus (§6, from `C_old,new` to `C_new`), so that only the new configuration counts. */
export function leaveJoint({ configuration, progress }: Membership): Membership | ChangeRejected {
  if (!isJoint(configuration)) return { refused: "can't leave a non-joint config" };
  const left = finalConfiguration(configuration);
  const members = new Set(membersOf(left));
  return {
    configuration: left,
    progress: Object.fromEntries(
      Object.entries(progress).filter(([server]) => members.has(server)),
    ),
  };
}

/**
 * Returns the joint configuration for changing from the current voters to `voters`. Any learner listed in `voters` is
 * promoted to a voter.
 */
export function jointConfiguration(
  configuration: Configuration,
  voters: readonly string[],
): Configuration {
  return {
    ...configuration,
    voters: sortedUnique(voters),
    outgoing: configuration.voters,
    learners: without(configuration.learners, voters),
  };
}

/**
 * Returns the configuration that takes effect when joint consensus ends. It doesn't check that its argument is a joint
 * configuration.
 */
export function finalConfiguration({
  voters,
  learners,
  learnersNext,
}: Configuration): Configuration {
  return { ...votersOnly(voters), learners: sortedUnique([...learners, ...learnersNext]) };
}

/** Applies the changes in order. */
function applyChanges(
  membership: Membership,
  changes: readonly MemberChange[],
  lastIndex: number,
): Membership {
  const added: Progress = { match: 0, next: Math.max(lastIndex, 1) };
  return changes.reduce((current, { make, server }) => {
    if (server === null) return current;
    switch (make) {
      case "voter":
        return withVoter(current, server, added);
      case "learner":
        return withLearner(current, server, added);
      case "absent":
        return withoutMember(current, server);
      case "update":
        return current;
    }
  }, membership);
}

function withVoter(
  { configuration, progress }: Membership,
  server: string,
  added: Progress,
): Membership {
  return {
    configuration: {
      ...dropped(configuration, server),
      voters: sortedUnique([...configuration.voters, server]),
    },
    progress: { ...progress, [server]: progress[server] ?? added },
  };
}

/**
 * Makes a server a non-voting learner and keeps its replication progress. A voter in the old configuration becomes a
 * learner only when joint consensus ends.
 */
function withLearner(
  { configuration, progress }: Membership,
  server: string,
  added: Progress,
): Membership {
  const rest = dropped(configuration, server);
  return {
    configuration: configuration.outgoing.includes(server)
      ? { ...rest, learnersNext: sortedUnique([...rest.learnersNext, server]) }
      : { ...rest, learners: sortedUnique([...rest.learners, server]) },
    progress: { ...progress, [server]: progress[server] ?? added },
  };
}

/**
 * Removes a server from the cluster. If it is a voter in the old configuration, its replication progress is kept until
 * joint consensus ends.
 */
function withoutMember({ configuration, progress }: Membership, server: string): Membership {
  const rest = dropped(configuration, server);
  if (configuration.outgoing.includes(server)) return { configuration: rest, progress };
  const { [server]: _, ...others } = progress;
  return { configuration: rest, progress: others };
}

/** Removes a server from every list except `outgoing`. */
function dropped(configuration: Configuration, server: string): Configuration {
  const gone = [server];
  return {
    ...configuration,
    voters: without(configuration.voters, gone),
    learners: without(configuration.learners, gone),
    learnersNext: without(configuration.learnersNext, gone),
  };
}

function without(servers: readonly string[], gone: readonly string[]): readonly string[] {
  return servers.filter((server) => !gone.includes(server));
}

/** Deduplicates and sorts server names (`n2` before `n10`), so that equal sets become equal lists. */
function sortedUnique(servers: readonly string[]): readonly string[] {
  return [...new Set(servers)].sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
}
