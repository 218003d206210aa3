/** These functions decide how the friends react to the events on their trails. */
import type { Stone, Trails } from "../../../../protocols/lamport-clocks/trails.ts";

/** Returns whether a receive's timestamp fails to exceed its send's. */
export const isTooLow = ({ send, stamp }: Stone, { stones }: Trails): boolean =>
  send !== null && stamp <= stones[send]!.stamp;

/** Returns whether this event has the timestamp that an exercise asks for. */
export const isOnTarget = ({ node, stamp, send }: Stone, { target }: Trails): boolean =>
  node === target?.node && stamp === target.stamp && (send !== null) === target.isReceive;

/** Returns whether this is the event that an exercise is about, and the attempt missed its timestamp. */
export const isOffTarget = ({ node, time }: Stone, facts: Trails): boolean =>
  node === facts.target?.node &&
  time === facts.target.time &&
  !facts.stones.some((stone) => isOnTarget(stone, facts));

/** Returns whether this event receives an answer whose wall-clock time is earlier than its question's. */
export function isAnsweredEarly(
  { node, send }: Stone,
  { labels, people, stones }: Trails,
): boolean {
  if (labels !== "clocks" || send === null || node !== stones[0]!.node) return false;
  const readingOf = (stone: Stone) =>
    stone.time + people.find(({ id }) => id === stone.node)!.offset;
  return readingOf(stones[send]!) < readingOf(stones[0]!);
}

/** Returns whether this event receives an answer whose timestamp is higher than its question's. */
export function isAnsweredInOrder(
  { node, send }: Stone,
  { isChat, labels, stones }: Trails,
): boolean {
  if (!isChat || labels !== "stamps" || send === null || node !== stones[0]!.node) return false;
  return stones[send]!.stamp > stones[0]!.stamp;
}

/** Returns what an event's owner says about it, if anything. */
export function remarkOn(stone: Stone, facts: Trails): string | null {
  const { labels, people, posts, stones } = facts;
  if (isOnTarget(stone, facts)) return stone.send === null ? "“Cloud nine!”" : "“High score!”";
  if (isOffTarget(stone, facts)) return `“I wanted ${facts.target!.stamp}!”`;
  if (stone !== stones.findLast(({ node }) => node === stone.node)) return null;
  if (isAnsweredEarly(stone, facts)) return "“Yes? Before I asked?!”";
  if (isAnsweredInOrder(stone, facts)) return "“Yes, after I asked!”";
  const isLatecomer = stone.depth === 1 && stone === stones.at(-1) && posts.length > 1;
  if (labels === "stamps" && !facts.tracesPath && isLatecomer) return "“Did I miss anything?”";
  if (labels !== "secret" || stone.node !== people.at(-1)!.id) return null;
  if (stone.knowsSecret) return "“I’ll act surprised.”";
  const isKept = posts.some(({ lostAt }) => lostAt !== null);
  return isKept ? "“Did everyone forget my birthday?”" : null;
}
