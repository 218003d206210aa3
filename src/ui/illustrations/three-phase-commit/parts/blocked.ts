import type { Shop, Street } from "../../../../protocols/two-phase-commit/street.ts";
import type { Traveler } from "../../kit/index.ts";

/** Returns whether no running shop can decide until a crashed node restarts. */
export function isBlocked(
  { shops, isDown, isLab, hasPreCommit, needsMajority, crashed = [] }: Street,
  messages: readonly Pick<Traveler, "fate" | "label">[],
): boolean {
  const running = shops.filter((shop) => !shop.isDown);
  if (isLab || !isDown || needsMajority || running.some(({ lock }) => lock === null)) return false;
  if (messages.some(({ fate, label }) => fate === "flying" && /^(commit|abort)$/.test(label)))
    return false;
  // In 2PC, a shop only waits until its timeout expires, and then it's blocked.
  if (running.some(({ state, hasTimedOut }) => state === "prepared" && !hasTimedOut)) return false;
  // In 3PC, any shop that has never crashed can take over.
  return (
    !hasPreCommit ||
    (running.length < shops.length && running.every(({ id }) => crashed.includes(id)))
  );
}

/** Returns whether a two-phase commit reached some shops, but every node that knows about it is down. */
export function isCommitHidden({ shops, isDown, isLab, hasPreCommit }: Street): boolean {
  const informed = shops.filter(({ state }) => state === "committed");
  return (
    !isLab &&
    !hasPreCommit &&
    isDown &&
    informed.length > 0 &&
    informed.every((shop) => shop.isDown)
  );
}

/** Returns whether a shop has taken over under the majority rule, but can't reach a majority. */
export function isOutnumbered(
  { id, isBackup, isDown, lock }: Shop,
  { shops, needsMajority, isLab }: Street,
  isCut: (a: string, b: string) => boolean,
): boolean {
  if (isLab || !needsMajority || !isBackup || isDown || lock === null) return false;
  const side = shops.filter((peer) => peer.id === id || (!peer.isDown && !isCut(id, peer.id)));
  return 2 * side.length <= shops.length;
}
