/** Returns the size of the smallest majority of `members` nodes. */
export function majority(members: number): number {
  return Math.floor(members / 2) + 1;
}
