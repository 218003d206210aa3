/** What onlookers (judges, meters, set-ups) may see of the members. */
import { nodeSelectors, type NodeId, type World } from "#sdk";
import type { Status } from "./messages.ts";
import type { MemberContext } from "./state.ts";

/** The kind of node that is a member of the group. */
export const MEMBER = "member";

/** What a member has in memory; null while it is down. */
export const { getContext } = nodeSelectors<MemberContext>(MEMBER);

/** What one member holds of another; null while it is down. */
export function believedStatus(world: World, who: NodeId, whom: NodeId): Status | null {
  return getContext(world.node(who))?.members[whom]?.status ?? null;
}
