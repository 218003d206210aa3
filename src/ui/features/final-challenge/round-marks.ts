/** Chooses what to mark on the timeline of a final challenge's round. */
import type { PlanOption, Round } from "../../../worker/messages/plan.ts";

/** The parts of a round that say when things happen. */
interface Schedule extends Pick<Round, "lines" | "ends"> {
  readonly setting: Pick<Round["setting"], "opens">;
}

export interface RoundMark {
  /** In simulated µs. */
  readonly at: number;
  /** The script verb, such as `crash`. */
  readonly verb: string;
  /** Whether it comes from the learner's plan rather than from the round. */
  readonly isPlanned: boolean;
}

/** The verbs that get a mark, most important first. The others only adjust the network or the workload. */
const VERBS =
  "crash pause partition cut traitor drop duplicate client fire restart resume heal".split(" ");
/** The least distance between two marks, as a share of the timeline. */
const MIN_GAP = 0.06;

/** Returns the marks for a round's own faults and requests, followed by those for the plan's. */
export function roundMarks(round: Schedule, options: readonly PlanOption[]): readonly RoundMark[] {
  const planned = options.flatMap(({ lines }) => lines);
  return [...marksOf(round, round.lines, false), ...marksOf(round, planned, true)];
}

/** Returns the marks for some lines, in time order. Of those that would overlap, it keeps the most important. */
function marksOf(
  { setting: { opens }, ends }: Schedule,
  lines: Round["lines"],
  isPlanned: boolean,
) {
  const candidates = lines
    .flatMap(({ at, text }) => {
      const verb = text.split(" ")[2] ?? "";
      const isShown = at !== null && at >= opens && at <= ends && VERBS.includes(verb);
      return isShown ? { at, verb, isPlanned } : [];
    })
    .toSorted((a, b) => VERBS.indexOf(a.verb) - VERBS.indexOf(b.verb));
  const kept: RoundMark[] = [];
  for (const mark of candidates)
    if (kept.every(({ at }) => Math.abs(at - mark.at) >= MIN_GAP * (ends - opens))) kept.push(mark);
  return kept.toSorted((a, b) => a.at - b.at);
}
