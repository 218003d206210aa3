/** A consumer group as its coordinator sees it: its members, partition owners, and committed offsets. All functions are pure. */
import type { NodeId } from "#sdk";
import type { Msg } from "./messages.ts";

export interface Member {
  readonly id: NodeId;
  /** The sequence number of the member's latest JoinGroup. */
  readonly seq: number;
  /** The reply to that request, kept for retries. It's null while the member waits for the current rebalance to finish. */
  readonly answer: Msg<"Assignment"> | null;
}

export interface Group {
  readonly name: string;
  /** The number of completed rebalances. */
  readonly generation: number;
  readonly rebalancing: boolean;
  readonly members: readonly Member[];
  /** Each partition's owner, and the generation in which it got the partition. */
  readonly owners: readonly ({ readonly id: NodeId; readonly since: number } | null)[];
  /** Each partition's committed offset, which is where a new owner starts. */
  readonly committed: readonly number[];
}

export function emptyGroup(name: string, partitions: number): Group {
  const owners = Array.from({ length: partitions }, () => null);
  const committed = owners.map(() => 0);
  return { name, generation: 0, rebalancing: false, members: [], owners, committed };
}

/** Removes members, and starts a rebalance if the group isn't empty. */
export function remove(group: Group, ids: readonly NodeId[]): Group {
  const members = group.members.filter(({ id }) => !ids.includes(id));
  const owners = group.owners.map((owner) => (owner && ids.includes(owner.id) ? null : owner));
  return { ...group, members, owners, rebalancing: members.length > 0 };
}

/** Adds a consumer to the current rebalance, or starts one. Frees the partitions that the consumer doesn't keep. */
export function join(group: Group, id: NodeId, { seq, keeps }: Msg<"JoinGroup">): Group {
  const members = [...remove(group, [id]).members, { id, seq, answer: null }];
  members.sort((a, b) => a.id.length - b.id.length || (a.id < b.id ? -1 : 1));
  const owners = group.owners.map((was, p) => (was?.id === id && !keeps.includes(p) ? null : was));
  return { ...group, members, owners, rebalancing: true };
}

/** Chooses each partition's owner so that the members' counts differ by at most one and as few partitions as possible move. */
export function balanced({
  members,
  owners,
}: {
  readonly members: readonly { readonly id: NodeId }[];
  readonly owners: readonly ({ readonly id: NodeId } | null)[];
}): NodeId[] {
  const counts = new Map(members.map(({ id }) => [id, 0]));
  const give = (id: NodeId): NodeId => {
    counts.set(id, counts.get(id)! + 1);
    return id;
  };
  const even = Math.floor(owners.length / members.length);
  let spare = owners.length % members.length;
  const hasRoom = (count: number) => count < even || (count === even && spare-- > 0);
  return owners
    .map((owner) => (owner && hasRoom(counts.get(owner.id)!) ? give(owner.id) : null))
    .map((kept) => kept ?? give([...counts].reduce((a, b) => (b[1] < a[1] ? b : a))[0]));
}

/**
 * Completes a rebalance that all members have joined. A partition that must move but still has an owner is left out of every
 * assignment. The owner then gives it up, and a second rebalance reassigns it (KIP-429).
 */
export function assign(group: Group): Group {
  const generation = group.generation + 1;
  const wanted = balanced(group);
  const owners = group.owners.map((owner, p) => owner ?? { id: wanted[p]!, since: generation });
  const members = group.members.map(({ id, seq }): Member => {
    const claims = owners
      .map(({ since }, partition) => ({ partition, since, offset: group.committed[partition]! }))
      .filter(({ partition }) => owners[partition]!.id === id && wanted[partition] === id);
    return { id, seq, answer: { type: "Assignment", seq, generation, claims } };
  });
  const rebalancing = owners.some(({ id }, p) => id !== wanted[p]);
  return { ...group, generation, owners, members, rebalancing };
}
