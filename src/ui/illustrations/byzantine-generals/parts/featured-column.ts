import type { Reports } from "../../../../protocols/byzantine-generals/siege.ts";

/** Returns the lieutenant whose column of reports the text is about, if there is one. */
export function featuredColumn(
  { order, branches, traitors }: Reports,
  isRolePlay: boolean,
): string | undefined {
  // The narration follows the commander's accomplice, or else the first loyal lieutenant.
  if (!isRolePlay)
    return branches.find(({ about }) => traitors.includes(about) === traitors.includes(order.from))
      ?.about;
  // The learner tallies the first complete column while the others are still filling up.
  const complete = branches.filter(({ result }) => result !== null);
  return complete.length === 1 ? complete[0]!.about : undefined;
}
