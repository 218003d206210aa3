/**
 * The probabilities that steer random walks. They were tuned by measuring whether, and how quickly, an unaided search
 * finds a counterexample for each rule (see each lesson's `counterexamples.json`). If you change one, search for all of
 * them again with `npm run counterexamples`.
 */
export const PROBABILITIES = {
  /** The fraction of the work that goes to hinted walks, if there are any hints. */
  followsHint: 0.8,
  /** The probability that a hinted walk starts from a world that another hinted walk saved. */
  hintedStartsMidway: 0.65,
  /** The probability that a new hinted walk makes the hint's moves in their original order. */
  followsOutline: 0.5,
  /** The probability that a hinted walk also makes moves that aren't in the hint. */
  keepsOwnMoves: 0.5,
  /** The probability that a walk starts from a corpus entry. Tuned together with the preference for risky worlds. */
  startsMidway: 0.65,
  /** The probability that a walk from a risky world opens with a targeted move. Tuned on Raft membership changes. */
  triesFirst: 0.75,
  /** The probability that a client request follows the targeted move. Many bugs show up only in a response. */
  requestsAfterward: 0.4,
  /** The probability that a hinted walk takes its targeted move from the hint. */
  triesHintFirst: 0.6,
  /** The probability that a walk from a corpus entry moves immediately. Tuned together with `startsMidway`. */
  movesImmediately: 0.6,
  /** The probability that a walk from a corpus entry skips its initial quiet period. */
  skipsQuietPeriod: 0.5,
  /** The probability that a new run reuses settings that led to an alarming state or a missed rule. */
  promisingSettings: 0.5,
  /** The probability that a move targets the same node as the previous one. Introduced for clock faults. */
  reusesTarget: 0.5,
  /** The probability of changing a parameter after the final repair. Some invariants apply only once requests stop. */
  changesParameterAtEnd: 0.5,
  /** The probability that a fuzzing walk changes a parameter and, independently, that it exceeds the fault model. */
  fuzzMove: 0.3,
} as const;
