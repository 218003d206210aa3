/**
 * The probabilities that steer the search's random walks. They were tuned by measuring whether, and how quickly, a
 * search without hints finds a counterexample for each rule (see each lesson's `counterexamples.json`). If you change
 * one, search for all of the counterexamples again with `npm run counterexamples`.
 */
export const PROBABILITIES = {
  /** The fraction of its work that the search spends imitating stored counterexamples (hints), if it has any. */
  followsHint: 0.8,
  /** The probability that a random walk that follows a hint starts from a saved state instead of from the beginning. */
  hintedStartsMidway: 0.65,
  /** The probability that a new random walk guided by a hint injects the hint's faults in their original order. */
  followsOutline: 0.5,
  /** The probability that a random walk guided by a hint also injects kinds of faults that the hint doesn't list. */
  keepsOwnMoves: 0.5,
  /**
   * The probability that a random walk starts from a state that an earlier walk saved. It was tuned together with the
   * weights in `corpus.ts` that favor states close to a violation.
   */
  startsMidway: 0.65,
  /**
   * The probability that a random walk that starts close to a violation immediately tries to trigger it, for example
   * with a partition. It was tuned on Raft membership changes.
   */
  triesFirst: 0.75,
  /**
   * The probability of sending a client request after trying to trigger a violation. Many bugs show up only in a
   * response.
   */
  requestsAfterward: 0.4,
  /**
   * The probability that a random walk guided by a hint uses one of the hint's faults to try to trigger a violation.
   */
  triesHintFirst: 0.6,
  /**
   * The probability that a random walk injects a fault as soon as it resumes from a saved state. It was tuned together
   * with `startsMidway`.
   */
  movesImmediately: 0.6,
  /** The probability that a random walk that resumes from a saved state skips the usual wait before its first fault. */
  skipsQuietPeriod: 0.5,
  /**
   * The probability that a new run reuses the settings of a promising earlier run. A run is promising if it came very
   * close to a violation, or if a disabled rule changed what a node did.
   */
  promisingSettings: 0.5,
  /** The probability that a fault hits the same node as the previous one. It was introduced to help find clock bugs. */
  reusesTarget: 0.5,
  /**
   * The probability of changing a parameter after all faults are repaired at the end of a run. This can turn off client
   * requests, and some invariants apply only once requests stop.
   */
  changesParameterAtEnd: 0.5,
  /**
   * When fuzzing, the probability that a run changes a parameter. It's also the (independent) probability that a run
   * includes a fault outside the lesson's fault model.
   */
  fuzzMove: 0.3,
} as const;
