/** Presets that add or remove a server, some with a fault during the handoff. */
import { ifFound, definePresets, soon, type NodeId, type World } from "#sdk";
import { keysUpTo, tableOf } from "../../protocols/consistent-hashing/placement.ts";
import { changeIn, keysIn, nodesIn } from "../../protocols/consistent-hashing/selectors.ts";
import { presetTexts } from "./text.ts";

function membersIn(world: World): readonly NodeId[] {
  return changeIn(world).now.members;
}

/** Returns the first spare server, or null if there is none. */
function spareIn(world: World): NodeId | null {
  const members = membersIn(world);
  return nodesIn(world).find(({ spec }) => !members.includes(spec.id))?.spec.id ?? null;
}

/** A membership change and the keys that it moves. */
interface MembershipChange {
  /** The script line that requests the change. */
  readonly line: string;
  /** Each key that moves, with its old and new owners. */
  readonly moves: readonly { readonly key: string; readonly from: NodeId; readonly to: NodeId }[];
  /** The extra delay before the change starts, in ms. A server has to confirm before it leaves. */
  readonly lead: number;
}

/** The typical round-trip time to a server. */
const ROUND_TRIP_MS = 300;

/** Plans the change to this list of members. */
function planChange(world: World, line: string, members: readonly NodeId[]): MembershipChange {
  const { now } = changeIn(world);
  const count = keysIn(world);
  const [before, after] = [tableOf(now, count), tableOf({ ...now, members }, count)];
  const moves = keysUpTo(count).flatMap((key) => {
    const [from, to] = [before[key]!, after[key]!];
    return from === to ? [] : [{ key, from, to }];
  });
  return { line, moves, lead: members.length < now.members.length ? ROUND_TRIP_MS : 0 };
}

/** Plans to add the first spare, or returns null if there is none. */
function joining(world: World): MembershipChange | null {
  const id = spareIn(world);
  return id === null ? null : planChange(world, `client c1 join ${id}`, [...membersIn(world), id]);
}

/** Plans to remove the newest member, or returns null if it's the only one. */
function leaving(world: World): MembershipChange | null {
  const members = membersIn(world);
  return members.length === 1
    ? null
    : planChange(world, `client c1 leave ${members.at(-1)}`, members.slice(0, -1));
}

/** Finds a join, or else a leave, that moves at least one key. */
function findChange(world: World): MembershipChange | null {
  const possible = [joining(world), leaving(world)];
  return possible.find((change) => change !== null && change.moves.length > 0) ?? null;
}

/** c2 reads a key after everyone has the new view, but before the key arrives. */
const readsEarly = ifFound(findChange, ({ line, moves, lead }, world) => [
  line,
  soon(world, lead + 400, `client c2 read ${moves[0]!.key}`),
]);

/** c2 misses the new view, and then reads a key that has moved. */
const staleView = ifFound(findChange, ({ line, moves, lead }, world) => [
  "cut m1>c2",
  line,
  soon(world, lead + 2_000, `client c2 read ${moves[0]!.key}`),
  soon(world, lead + 2_100, "heal m1>c2"),
]);

/** A transfer is lost because its link is cut for a while. */
const transferLost = ifFound(findChange, ({ line, moves, lead }, world) => {
  const { from, to } = moves[0]!;
  return [`cut ${from}>${to}`, line, soon(world, lead + 3_000, `heal ${from}>${to}`)];
});

/** The new owner crashes during a transfer and then restarts. */
const receiverCrashes = ifFound(findChange, ({ line, moves, lead }, world) => {
  const { to } = moves[0]!;
  return [line, soon(world, lead + 450, `crash ${to}`), soon(world, lead + 2_500, `restart ${to}`)];
});

export const faultPresets = definePresets(presetTexts, {
  join: ifFound(joining, (change) => [change.line]),
  leave: ifFound(leaving, (change) => [change.line]),
  early: readsEarly,
  stale: staleView,
  lost: transferLost,
  crash: receiverCrashes,
});
