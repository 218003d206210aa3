/** How likely each end of a night is when every message is lost with the same chance, each by itself. */

export interface Probabilities {
  readonly both: number;
  readonly alone: number;
  readonly nobody: number;
}

/**
 * A general attacks alone when all messages but the last have arrived: p(1 − p)ᵏ.
 *
 * @param loss of one message, 0 to 1.
 * @param confirmations k: how many follow the plan.
 * @param copies of each message; it is lost when all of them are.
 */
export function outcomeProbabilities(
  loss: number,
  confirmations: number,
  copies = 1,
): Probabilities {
  const p = loss ** copies;
  const allButLast = (1 - p) ** confirmations;
  return { both: allButLast * (1 - p), alone: allButLast * p, nobody: 1 - allButLast };
}
