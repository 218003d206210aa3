/** A consumer group as its coordinator sees it: members, owners of partitions and committed offsets. Pure. */
import type { NodeId } from "#sdk";
import type { Msg } from "./messages.ts";

export interface Member {
  readonly id: NodeId;
  /** Of its latest JoinGroup. */
  readonly seq: number;
  /** The answer to it, kept for retries. Null: the member has joined the current rebalance and waits. */
  readonly answer: Msg<"Assignment"> | null;
}

export interface Group {
  readonly name: string;
  /** How many rebalances have ended. */
  readonly generation: number;
  readonly rebalancing: boolean;
  readonly members: readonly Member[];
  /** By partition. */
  readonly owners: readonly ({ readonly id: NodeId; readonly since: number } | null)[];
  /** By partition: the offset at which a new owner starts. */
  readonly committed: readonly number[];
}

export function emptyGroup(name: string, partitions: number): Group {
  const owners = Array.from({ length: partitions }, () => null);
  const committed = owners.map(() => 0);
  return { name, generation: 0, rebalancing: false, members: [], owners, committed };
}

/** Removes members. That starts a rebalance, if any are left. */
export function remove(group: Group, ids: readonly NodeId[]): Group {
  const members = group.members.filter(({ id }) => !ids.includes(id));
  const owners = group.owners.map((owner) => (owner && ids.includes(owner.id) ? null : owner));
  return { ...group, members, owners, rebalancing: members.length > 0 };
}

/** A consumer joins the rebalance, or starts one. The partitions that it does not keep become free. */
export function join(group: Group, id: NodeId, { seq, keeps }: Msg<"JoinGroup">): Group {
  const members = [...remove(group, [id]).members, { id, seq, answer: null }];
  members.sort((a, b) => a.id.length - b.id.length || (a.id < b.id ? -1 : 1));
  const owners = group.owners.map((was, p) => (was?.id === id && !keeps.includes(p) ? null : was));
  return { ...group, members, owners, rebalancing: true };
}

/** Who should own each partition: shares differ by at most one, and owners keep as much as that allows. */
function balanced({ members, owners }: Group): NodeId[] {
  const shares = new Map(members.map(({ id }) => [id, 0]));
  const give = (id: NodeId): NodeId => {
    shares.set(id, shares.get(id)! + 1);
    return id;
  };
  const even = Math.floor(owners.length / members.length);
  let spare = owners.length % members.length;
  const hasRoom = (share: number) => share < even || (share === even && spare-- > 0);
  return owners
    .map((owner) => (owner && hasRoom(shares.get(owner.id)!) ? give(owner.id) : null))
    .map((kept) => kept ?? give([...shares].reduce((a, b) => (b[1] < a[1] ? b : a))[0]));
}

/**
 * Ends a rebalance that all members have joined. A partition that must move but still has an owner is in nobody’s assignment: the owner
 * gives it up, and a second rebalance hands it on (KIP-429).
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
