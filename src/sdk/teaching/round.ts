/** Plays and grades one round of a final challenge. */
import { Run } from "../../sim/run.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { parseScript } from "../../sim/script.ts";
import { MILLISECOND, SECOND, type Micros } from "../../sim/time.ts";
import type { TraceEvent } from "../../sim/trace.ts";
import type { LessonScenario } from "../lesson-scenario.ts";
import { readMetricValues } from "../view/read-metrics.ts";
import { matchesClaim } from "./claims.ts";
import type {
  CheckOutcome,
  Measure,
  PlanOption,
  Round,
  RoundCheck,
  RoundResult,
} from "./final-challenge.ts";
import { roundScript } from "./plan.ts";
import type { TaskEvent } from "./scenes.ts";
import { spellingsOf } from "./task.ts";

/** How long playback continues after a forbidden event, so that the picture shows it, in simulated µs. */
const AFTERMATH = 20 * MILLISECOND;

/** Something that a condition can match. It has no `event` if it's a fact that only hints see, such as `FAILED 2`. */
interface Line {
  readonly time: Micros;
  readonly spellings: readonly string[];
  readonly event?: TraceEvent;
}

/** A round that has been played to its end. `lines` holds the events since it opened. */
interface Played {
  readonly round: Round;
  readonly run: Run<LessonScenario>;
  readonly lines: readonly Line[];
}

/**
 * Simulates a round with the chosen options, and returns what happened.
 * @throws ScriptError if the round's script is invalid with these options, or Error if it measures an unknown metric.
 */
export function gradeRound(
  scenario: LessonScenario,
  round: Round,
  options: readonly PlanOption[],
): RoundResult {
  const { opens } = round.setting;
  const run = new Run(scenario, parseScript(roundScript(round, options), scriptSchemaOf(scenario)));
  run.seek(round.ends);
  const lines = run
    .events(1, run.world.lastEvent)
    .filter(({ time }) => time >= opens)
    .map((event) => ({ time: event.time, spellings: spellingsOf(event, run.scenario), event }));
  const played = { round, run, lines };
  const checks = round.checks.map((check) => outcomeOf(check, played));
  const failures = checks.filter(({ passed }) => !passed);
  const stops = Math.min(round.ends, ...failures.map(({ at }) => at + AFTERMATH));
  // A hint can describe only what the learner has seen.
  const seen = [
    ...options.flatMap((option) => option.lines.map(({ text }) => `CHOSE ${text}`)),
    ...checks.flatMap(({ passed, at }, i) => (passed || at > stops ? [] : `FAILED ${i + 1}`)),
  ]
    .map((text): Line => ({ time: opens, spellings: [text] }))
    .concat(lines.filter(({ time }) => time <= stops));
  const hint = round.hints.findIndex(
    ({ type, conditions }) =>
      type === "else" || conditions.some((condition) => timeOf(condition, seen) !== null),
  );
  const samples = round.measure ? samplesOf(round.measure, played) : [];
  return {
    passed: failures.length === 0,
    checks,
    stops,
    hint: failures.length === 0 || hint < 0 ? null : hint,
    sum: sumOf(samples),
    samples: samples.length,
  };
}

function outcomeOf(check: RoundCheck, played: Played): CheckOutcome {
  const { ends } = played.round;
  if ("event" in check) {
    const at = timeOf(check.event, played.lines);
    const isGoal = check.type === "goal";
    const deadline = Math.min(ends, check.event.before ?? ends);
    return at === null ? { passed: !isGoal, at: deadline } : { passed: isGoal, at };
  }
  const samples = samplesOf(check.measure, played);
  if (samples.length === 0) return { passed: false, at: ends, value: null };
  // The value is compared as the page shows it.
  const value = Number((sumOf(samples) / samples.length).toFixed(2));
  const passed = check.type === "at-most" ? value <= check.limit : value >= check.limit;
  return { passed, at: ends, value, unit: unitOf(check.measure, played) };
}

function unitOf(measure: Measure, { run }: Played): string {
  if (measure.type !== "metric") return measure.type === "count" ? "" : "s";
  return readMetricValues(run.scenario, run.world).find(({ id }) => id === measure.id)!.unit;
}

const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);

/** Returns a measure's values. There are none if the event doesn't occur or the metric has no recent data. */
function samplesOf(measure: Measure, { round, run, lines }: Played): readonly number[] {
  if (measure.type === "metric") {
    const values = readMetricValues(run.scenario, run.world);
    const found = values.find(({ id }) => id === measure.id);
    if (!found) {
      const known = values.map(({ id }) => id).join(", ");
      throw new Error(`there is no metric value “${measure.id}”; use one of: ${known}`);
    }
    return found.value === null || found.stale ? [] : [found.value];
  }
  const condition = measure.event;
  if (measure.type === "time") {
    const at = timeOf(condition, lines);
    return at === null ? [] : [(at - Math.max(condition.after, round.setting.opens)) / SECOND];
  }
  const matching = lines.filter((line) => matches(line, condition, 0));
  if (measure.type === "count") return [matching.length];
  return matching.flatMap(({ event }) =>
    event?.type === "return" ? (event.time - event.data.began) / SECOND : [],
  );
}

/** Returns when the last event of a condition's sequence occurs, in simulated µs, or null if it doesn't. */
function timeOf(condition: TaskEvent, lines: readonly Line[]): Micros | null {
  let reached = 0;
  for (const line of lines)
    if (matches(line, condition, reached) && ++reached === condition.events.length)
      return line.time;
  return null;
}

function matches({ time, spellings }: Line, condition: TaskEvent, index: number): boolean {
  const { events, after, before = Infinity } = condition;
  return (
    time >= after && time < before && spellings.some((text) => matchesClaim(text, events[index]!))
  );
}
