/** Five ways to assign keys to nodes. Each is a pure function of the membership, so a client can compute it locally. */
import {
  boundedOwners,
  boundedCapacity,
  fingerprint,
  jumpHash,
  ownerAt,
  rendezvous,
  virtualNodes,
  numberOf,
  type NodeId,
  type Settings,
} from "#sdk";

export const PLACEMENTS = ["ring", "mod", "jump", "rendezvous", "bounded"] as const;

export type Placement = (typeof PLACEMENTS)[number];

export const PLACEMENT_NAMES: Readonly<Record<Placement, string>> = {
  ring: "hash ring",
  mod: "mod N",
  jump: "jump hash",
  rendezvous: "rendezvous",
  bounded: "bounded loads",
};

/** The members, and how keys are assigned to them. */
export interface Layout {
  /** The members in the order that they joined, which is how `mod` and `jump` number them. */
  readonly members: readonly NodeId[];
  readonly placement: Placement;
  /** The number of positions that each member has on the ring. */
  readonly virtual: number;
  /** The factor c. With bounded loads, a member has at most ⌈c·K/N⌉ of the K keys. */
  readonly bound: number;
}

/** Maps each key to its owner. */
export type Table = Readonly<Record<string, NodeId>>;

/** Reads the placement settings. */
export function layoutIn(parameters: Settings["parameters"]): Omit<Layout, "members"> {
  return {
    placement: (parameters["placement"] ?? "ring") as Placement,
    virtual: numberOf(parameters["virtual"] ?? "1"),
    bound: numberOf(parameters["bound"] ?? "1.25"),
  };
}

/** Returns whether two layouts have the same placement settings. */
export function samePlacement(a: Omit<Layout, "members">, b: Omit<Layout, "members">): boolean {
  return a.placement === b.placement && a.virtual === b.virtual && a.bound === b.bound;
}

/** Returns the keys `k1`, `k2`, and so on. */
export function keysUpTo(count: number): readonly string[] {
  return Array.from({ length: count }, (_, i) => `k${i + 1}`);
}

/** Combines two 32-bit hashes into the 64 bits that jump hash needs. */
function hash64(key: string): bigint {
  return (BigInt(fingerprint(key) >>> 0) << 32n) | BigInt(fingerprint(`${key}'`) >>> 0);
}

function ownersUnder(layout: Layout, keys: readonly string[]): readonly NodeId[] {
  const { members, placement, virtual, bound } = layout;
  switch (placement) {
    case "mod":
      return keys.map((key) => members[(fingerprint(key) >>> 0) % members.length]!);
    case "jump":
      return keys.map((key) => members[jumpHash(hash64(key), members.length)]!);
    case "rendezvous":
      return keys.map((key) =>
        rendezvous(members, key, (node, name) => fingerprint(`${node}/${name}`) >>> 0),
      );
    case "ring": {
      const ring = virtualNodes(members, virtual, fingerprint);
      return keys.map((key) => ownerAt(ring, fingerprint(key)));
    }
    case "bounded":
      return boundedOwners(
        virtualNodes(members, virtual, fingerprint),
        keys.map(fingerprint),
        boundedCapacity(bound, keys.length, members.length),
      );
  }
}

/** Caches the tables, because every node needs the same one at every step. */
const tableCache = new Map<string, Table>();
const MAX_CACHED_TABLES = 500;

/** Returns the owner of each of `count` keys. @throws RangeError if there are no members */
export function tableOf(layout: Layout, count: number): Table {
  const { members, placement, virtual, bound } = layout;
  if (members.length === 0) throw new RangeError("keys can’t be placed without nodes");
  const name = `${members.join()} ${placement} ${virtual} ${bound} ${count}`;
  let table = tableCache.get(name);
  if (table === undefined) {
    const keys = keysUpTo(count);
    const owners = ownersUnder(layout, keys);
    table = Object.fromEntries(keys.map((key, i) => [key, owners[i]!]));
    if (tableCache.size >= MAX_CACHED_TABLES) tableCache.clear();
    tableCache.set(name, table);
  }
  return table;
}

/** Returns the keys whose owner differs between two layouts. */
export function movedBetween(before: Layout, now: Layout, count: number): readonly string[] {
  const [from, to] = [tableOf(before, count), tableOf(now, count)];
  return keysUpTo(count).filter((key) => from[key] !== to[key]);
}

/**
 * Returns the expected fraction of keys that move when one node joins or leaves, or null if there is no published formula.
 * `larger` is the number of members, including that node. With mod N, a key stays only if its hash has the same remainder
 * modulo N and N + 1.
 */
export function expectedMoves(placement: Placement, larger: number): number | null {
  if (placement === "bounded") return null;
  return placement === "mod" ? (larger - 1) / larger : 1 / larger;
}
