/** Tries every plan for a final challenge, and checks that the challenge is a fair one. */
import type { FinalChallenge, Plan, RoundResult } from "../../sdk/teaching/final-challenge.ts";
import { formatScore, medalOf, optionsOf, reaches, scoreOf } from "../../sdk/teaching/plan.ts";
import { gradeRound } from "../../sdk/teaching/round.ts";
import { MILLISECOND } from "../../sim/time.ts";
import type { LessonScenario } from "#sdk";

/** With fewer plans, a learner could try them all. With more, this search would take too long. */
const PLANS = { least: 16, most: 150 };
/** With fewer choices than this, the first round would be a coin flip. */
const MIN_OPENING_PLANS = 3;
/** The largest shares of the available plans that may clear a round, pass every round, and win gold. */
const MAX_SHARE = { clearing: 2 / 3, passing: 0.4, gold: 0.08 };

/** The largest share of the plans that cleared a round that may clear the next one unchanged. */
const MAX_CARRIED = 1 / 2;

/** A plan with its results, up to the first round that it fails. */
export interface Trial {
  readonly plan: Plan;
  readonly results: readonly RoundResult[];
  /** Null unless the plan passes every round. */
  readonly score: number | null;
}

export function tryEveryPlan(
  scenario: LessonScenario,
  challenge: FinalChallenge,
): readonly Trial[] {
  const plans = challenge.questions.reduce<readonly Plan[]>(
    (starts, { options }) => starts.flatMap((start) => options.map((_, i) => [...start, i])),
    [[]],
  );
  return plans.map((plan) => {
    const results: RoundResult[] = [];
    for (const round of challenge.rounds) {
      results.push(gradeRound(scenario, round, optionsOf(challenge, plan)));
      if (!results.at(-1)!.passed) return { plan, results, score: null };
    }
    return { plan, results, score: scoreOf(challenge, plan, results) };
  });
}

/** Returns the trials of the plans that a learner can make while the round with this index is the newest one. */
function availableIn(
  { questions }: FinalChallenge,
  trials: readonly Trial[],
  round: number,
): readonly Trial[] {
  return trials.filter(({ plan }) =>
    questions.every(({ firstRound, initial }, i) => firstRound <= round || plan[i] === initial),
  );
}

const clears = ({ results }: Trial, round: number): boolean => results[round]?.passed === true;

/** Returns the labels of the schedule's marks whose events don't occur at the marked times with any plan. */
export function findFalseMarks(
  scenario: LessonScenario,
  challenge: FinalChallenge,
  trials: readonly Trial[],
): readonly string[] {
  return challenge.rounds.flatMap((round) =>
    round.marks.flatMap(({ at, text, event }) => {
      const goal = { after: at, before: at + MILLISECOND, events: [event] };
      const checked = { ...round, checks: [{ type: "goal", event: goal, text } as const] };
      const occurs = ({ plan }: Trial): boolean =>
        gradeRound(scenario, checked, optionsOf(challenge, plan)).passed;
      return trials.some(occurs) ? [] : `${round.title}: ${text}`;
    }),
  );
}

/** Returns the labels of the marks that are false for at least one plan that plays that far. */
export function findPlanDependentMarks(
  scenario: LessonScenario,
  challenge: FinalChallenge,
  trials: readonly Trial[],
): readonly string[] {
  const labels = trials.flatMap((trial) => {
    const rounds = trial.results.map(({ stops }, i) => {
      const round = challenge.rounds[i]!;
      return { ...round, marks: round.marks.filter(({ at }) => at <= stops) };
    });
    return findFalseMarks(scenario, { ...challenge, rounds }, [trial]);
  });
  return [...new Set(labels)];
}

/**
 * Returns a text that lists the winning plans from best to worst, the plans that clear each round when it's the newest
 * one, and the plans that get each hint.
 */
export function describeTrials(challenge: FinalChallenge, trials: readonly Trial[]): string {
  const { questions, rounds, scoring } = challenge;
  const name = ({ plan }: Trial): string =>
    optionsOf(challenge, plan)
      .map(({ label }) => label)
      .join(" | ");
  const winners = trials
    .filter(({ score }) => score !== null)
    .toSorted((a, b) => (a.score! - b.score!) * Math.sign(scoring.silver - scoring.gold))
    .map((trial) => {
      const medal = ["bronze", "silver", "gold"][medalOf(scoring, trial.score!) - 1];
      return `  ${name(trial)}: ${formatScore(scoring, trial.score!)} (${medal})`;
    });
  const clearing = rounds.slice(0, -1).flatMap(({ title, takeaway }, round) => {
    const available = availableIn(challenge, trials, round);
    const plans = available.filter((trial) => clears(trial, round));
    const heading = `Cleared “${title}” (${plans.length} of ${available.length})`;
    return ["", hintHeading(heading, takeaway), ...plans.map((trial) => `  ${name(trial)}`)];
  });
  const failures = rounds.flatMap(({ title, hints }, round) =>
    [...hints.keys(), null].flatMap((hint) => {
      const plans = failuresIn(trials, round)
        .filter(({ results }) => results[round]!.hint === hint)
        .map((trial) => `  ${name(trial)}: ${failedChecks(trial.results[round]!)}`);
      const heading = hintHeading(title, hints[hint ?? -1]?.text ?? "(no hint)");
      return plans.length === 0 ? [] : ["", heading, ...plans];
    }),
  );
  const header = questions.map(({ label }) => label).join(" | ");
  return [header, "", scoring.label, ...winners, ...clearing, ...failures, ""].join("\n");
}

function failedChecks({ checks, stops }: RoundResult): string {
  const failed = checks.flatMap(({ passed, at, value }, i) =>
    passed || at > stops ? [] : `${i + 1}${value === undefined ? "" : ` (${value})`}`,
  );
  return `fails check ${failed.join(", ")}`;
}

function failuresIn(trials: readonly Trial[], round: number): readonly Trial[] {
  return trials.filter(({ results }) => results[round]?.passed === false);
}

/** Returns a sentence for each way in which a challenge is too easy, unwinnable, or misleading. */
export function findFlaws(challenge: FinalChallenge, trials: readonly Trial[]): readonly string[] {
  const { questions, rounds, scoring } = challenge;
  const flaws: string[] = [];
  const require = (holds: boolean, flaw: string): void => {
    if (!holds) flaws.push(flaw);
  };
  const scores = trials.flatMap(({ score }) => score ?? []);
  const winners = (medal: number) => scores.filter((score) => medalOf(scoring, score) === medal);
  const { length } = trials;
  require(length >= PLANS.least && length <= PLANS.most, `There are ${length} plans.`);
  require(scores.length <= MAX_SHARE.passing * length, `${scores.length} of ${length} plans pass.`);
  require(winners(3).length <= MAX_SHARE.gold * length, `${winners(3).length} plans win gold.`);
  require(scores.every(Number.isFinite), "A passing plan has nothing to measure.");
  require(scores.every((score) => reaches(scoring, scoring.gold, score)), "A plan beats gold.");
  for (const medal of [1, 2, 3]) require(winners(medal).length > 0, `No plan wins medal ${medal}.`);
  const first = trials.find(({ plan }) => questions.every(({ initial }, i) => plan[i] === initial));
  require(!clears(first!, 0), "The initial plan passes the first round.");
  const opening = availableIn(challenge, trials, 0).length;
  require(opening >= MIN_OPENING_PLANS, `The first round has only ${opening} plans.`);
  for (const [i, { label, firstRound }] of questions.entries()) {
    // A question that a later round unlocks has to matter right away.
    const round = firstRound || rounds.length - 1;
    require(matters(
      challenge,
      trials,
      i,
      round,
    ), `“${label}” never matters by round ${round + 1}.`);
  }
  for (const [i, { title, hints }] of rounds.entries()) {
    const available = availableIn(challenge, trials, i);
    const clearing = available.filter((trial) => clears(trial, i)).length;
    const isFair = clearing > 0 && clearing <= MAX_SHARE.clearing * available.length;
    require(isFair, `${clearing} of the ${available.length} available plans clear “${title}.”`);
    if (i > 0) {
      const before = availableIn(challenge, trials, i - 1).filter((trial) => clears(trial, i - 1));
      const carried = before.filter((trial) => clears(trial, i)).length;
      const flaw = `${carried} of ${before.length} plans clear “${title}” unchanged.`;
      require(carried <= MAX_CARRIED * before.length, flaw);
    }
    require(failuresIn(available, i).length > 0, `No plan fails in “${title}.”`);
    const given = new Set(failuresIn(trials, i).map(({ results }) => results[i]!.hint));
    require(!given.has(null), `A failure in “${title}” has no hint.`);
    for (const hint of hints.keys())
      require(given.has(hint), `No plan gets hint ${hint + 1} of “${title}.”`);
  }
  return flaws;
}

/** Returns whether a question's answer can change the result of a plan while `round` is the newest round. */
function matters(
  challenge: FinalChallenge,
  trials: readonly Trial[],
  question: number,
  round: number,
): boolean {
  const isScored = round === challenge.rounds.length - 1;
  const outcomeOf = ({ results, score }: Trial): string =>
    `${results.slice(0, round + 1).filter(({ passed }) => passed).length} ${isScored && score}`;
  const alike = Map.groupBy(availableIn(challenge, trials, round), ({ plan }) =>
    plan.with(question, 0).join(),
  );
  return alike.values().some((group) => new Set(group.map(outcomeOf)).size > 1);
}

/** Returns the line that `describeTrials` puts above the plans that get a hint, given the round's title and the hint's HTML. */
export function hintHeading(title: string, hint: string): string {
  return `${title}: ${hint.replaceAll(/<[^>]+>/g, "")}`;
}
