import { plural } from "../../../sim/text/plural.ts";
import type { Manifest, SearchRecord } from "../../../worker/messages/manifest.ts";

interface ChallengeText {
  readonly title: string;
  readonly goal: string;
  /** Ordered so that each hint reveals more than the previous one. */
  readonly hints: readonly string[];
  /**
   * The text shown when the user solves the challenge. It explains why the solution worked, in simple and in expert
   * wording.
   */
  readonly done: { readonly eli5: string; readonly expert: string };
}

/**
 * Builds the text of a challenge from its best known solution. `record` is a run that violates an invariant with one
 * protocol rule turned off.
 */
export function challengeText(record: SearchRecord, manifest: Manifest): ChallengeText {
  const {
    label,
    eli5,
    expert,
    realWorld = "",
  } = manifest.rules.find(({ id }) => id === record.rule)!;
  const invariant = manifest.invariants.find(({ id }) => id === record.breaks);
  return {
    title: `Turn off “${label}”`,
    goal: plural(
      record.actions.length,
      `The rule “${label}” is off. Try to violate a guarantee. The best known solution takes {n} action.`,
      `The rule “${label}” is off. Try to violate a guarantee. The best known solution takes {n} actions.`,
    ),
    hints: [
      eli5,
      `The best known solution violates “${invariant?.title ?? record.breaks}”: ${invariant?.eli5 ?? ""}`,
      ...record.actions.slice(0, 1).map((action) => `The solution starts like this: ${action}`),
    ],
    done: {
      eli5: `You broke a guarantee! The rule would have stopped that. ${eli5}`,
      expert: [expert, realWorld].filter(Boolean).join(" "),
    },
  };
}
