import type { Race } from "../../../../protocols/lamport-clocks/banks.ts";

/** Returns whether the deadline passed before this friend had applied an update from everyone. */
export function isLate(
  id: string,
  { deadline, applied }: Pick<Race, "deadline" | "applied">,
  friends: number,
  time: number,
): boolean {
  if (deadline === null || time <= deadline) return false;
  return applied.filter((one) => one.id === id && one.at <= deadline).length < friends;
}
