import type { ProofNight } from "../../../../protocols/two-generals/proof.ts";

/** The nights that one general can't tell apart, from the index `from` up to but not including `to`. */
interface View {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

export const nameOf = (number: number): string => (number === 0 ? "plan" : `ack ${number}`);

/** Says what a general has to go on. The second general gets the messages with even numbers. */
function inboxOf({ night, received }: ProofNight, side: number): string {
  if (night === null && side === 0) return "no plan";
  const heard = received % 2 === side ? received - 1 : received;
  if (heard < 0) return "got nothing";
  return heard === 0 ? "got only the plan" : `got ${nameOf(heard)}`;
}

/** Groups the nights that look the same to a general. A night joins a group only once its last messenger is caught. */
export function viewsOf(nights: readonly ProofNight[], side: number): View[] {
  const views: View[] = [];
  for (const [i, night] of nights.entries()) {
    const isSame = night.sameFor === side && (night.isLost || night.night === null);
    const from = isSame ? views.pop()!.from : i;
    views.push({ from, to: i + 1, text: inboxOf(night, side) });
  }
  return views;
}
