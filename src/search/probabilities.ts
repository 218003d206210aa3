/**
 * How likely a walk is to do what. The numbers were found by trying: what counted was whether, and how soon, the search convicts each
 * lesson's rules unaided (see each lesson's `counterexamples.json`). Anyone who changes one searches for all of them again: `npm run convictions`.
 */
export const PROBABILITIES = {
  /** The share of the work that goes to walks that follow a hint, where there is one. */
  followsHint: 0.8,
  /** A walk that follows a hint starts where another such walk was. */
  hintedStartsMidway: 0.65,
  /** A new walk that follows a hint makes its kinds of move in their order. */
  followsOutline: 0.5,
  /** A walk that follows a hint makes moves of its own, too. */
  keepsOwnMoves: 0.5,
  /** A walk starts where another one was, and not at the beginning. Tuned when tense situations came to be preferred. */
  startsMidway: 0.65,
  /** Where something may break soon, a walk tries one of a few telling moves first. Tuned on changes of Raft's members. */
  triesFirst: 0.75,
  /** After that first move, clients are asked for something: much damage shows only in an answer. */
  asksAfterwards: 0.4,
  /** That first move is one of a hint's, where the walk follows one. */
  triesHintFirst: 0.6,
  /** A walk that starts midway acts at once. Tuned together with `startsMidway`. */
  actsAtOnce: 0.6,
  /** A walk that starts midway waits for nothing before its first move. */
  skipsCalm: 0.5,
  /** A new run takes the settings of one in which something alarming was seen, or a rule was missed. */
  promisingSettings: 0.5,
  /** A move strikes the node that was struck last. Added together with clocks that are set wrong. */
  strikesAgain: 0.5,
  /** Once all is repaired, a knob is turned: some promises are about what comes when nobody asks for anything any more. */
  turnsAtTheEnd: 0.5,
  /** A walk that hunts turns a knob on the way, and does something beyond the fault model with as much again. */
  hunts: 0.3,
} as const;
