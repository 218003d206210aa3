/** How the sale stands against the attacker. The lab has too many sales to single one out. */
import type { Town } from "../../../../protocols/nakamoto/town.ts";

export const isRobbed = ({ sale, links }: Pick<Town, "sale" | "links">): boolean =>
  sale === "reversed" && links === null;

/** Returns whether a secret branch is at least as long as the public one. */
export function isAtRisk(blocks: readonly Pick<Town["blocks"][number], "height" | "state">[]) {
  const top = Math.max(0, ...blocks.map(({ height }) => height));
  return blocks.some(({ state, height }) => state === "open" && height === top);
}

/** Returns whether the attacker has a branch that's longer than the shop's, even if it's no longer secret. */
export const isOvertaken = (
  blocks: readonly Pick<Town["blocks"][number], "height" | "by">[],
  attacker: string,
  shopHeight: number,
): boolean => blocks.some(({ by, height }) => by === attacker && height > shopHeight);
