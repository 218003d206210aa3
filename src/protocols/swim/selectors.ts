/** Gives invariants, metrics, and presets access to the members' state. */
import { nodeSelectors, type NodeId, type World } from "#sdk";
import type { Status } from "./messages.ts";
import type { MemberContext } from "./state.ts";

/** The kind of node that is a member of the group. */
export const MEMBER = "member";

/** Returns a member's context, or null while it's down. */
export const { getContext } = nodeSelectors<MemberContext>(MEMBER);

/** Returns the status that `who` has for `whom`, or null while `who` is down. */
export function believedStatus(world: World, who: NodeId, whom: NodeId): Status | null {
  return getContext(world.node(who))?.members[whom]?.status ?? null;
}
