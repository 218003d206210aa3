/** Nodes that come and go, and what goes wrong meanwhile, as lines of script. */
import { ifFound, definePresets, soon, type NodeId, type World } from "#sdk";
import { keysUpTo, tableOf } from "../../protocols/consistent-hashing/placement.ts";
import { changeIn, keysIn, nodesIn } from "../../protocols/consistent-hashing/selectors.ts";
import { presetTexts } from "./text.ts";

function membersIn(world: World): readonly NodeId[] {
  return changeIn(world).now.members;
}

/** The first node that stands by; null when all belong. */
function spareIn(world: World): NodeId | null {
  const members = membersIn(world);
  return nodesIn(world).find(({ spec }) => !members.includes(spec.id))?.spec.id ?? null;
}

/** A change of members, and what it moves. */
interface MembershipChange {
  /** What a client is asked to ask for. */
  readonly line: string;
  /** The keys that move, from where and to where. */
  readonly moves: readonly { readonly key: string; readonly from: NodeId; readonly to: NodeId }[];
  /** How long it takes until the change begins, in ms: a node that is to leave is asked first. */
  readonly lead: number;
}

/** To a node and back. */
const ROUND_TRIP_MS = 300;

/** The change to these members. */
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

/** A node that stands by joins; null when none does. */
function joining(world: World): MembershipChange | null {
  const id = spareIn(world);
  return id === null ? null : planChange(world, `client c1 join ${id}`, [...membersIn(world), id]);
}

/** The node that joined last leaves; null when it is the only one. */
function leaving(world: World): MembershipChange | null {
  const members = membersIn(world);
  return members.length === 1
    ? null
    : planChange(world, `client c1 leave ${members.at(-1)}`, members.slice(0, -1));
}

/** Somebody joins, or else leaves, so that at least a key moves; null when nothing does. */
function findChange(world: World): MembershipChange | null {
  const possible = [joining(world), leaving(world)];
  return possible.find((change) => change !== null && change.moves.length > 0) ?? null;
}

/** c2 looks a key up while it is carried: after everybody has the new view, before the key is there. */
const readsEarly = ifFound(findChange, ({ line, moves, lead }, world) => [
  line,
  soon(world, lead + 400, `client c2 read ${moves[0]!.key}`),
]);

/** c2 does not hear of the new view, and looks a key up when its old node has given it away. */
const staleView = ifFound(findChange, ({ line, moves, lead }, world) => [
  "cut m1>c2",
  line,
  soon(world, lead + 2_000, `client c2 read ${moves[0]!.key}`),
  soon(world, lead + 2_100, "heal m1>c2"),
]);

/** Keys are lost on their way, for there is none for a while. */
const transferLost = ifFound(findChange, ({ line, moves, lead }, world) => {
  const { from, to } = moves[0]!;
  return [`cut ${from}>${to}`, line, soon(world, lead + 3_000, `heal ${from}>${to}`)];
});

/** The node that is to get keys crashes while they are carried, and restarts. */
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
