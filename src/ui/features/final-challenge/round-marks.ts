/** Chooses what to mark on the timeline of a final challenge's round. */
import type { PlanOption, Round } from "../../../worker/messages/plan.ts";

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

/** Returns a round's faults and requests in time order. Of those that would overlap, it keeps the most important. */
export function roundMarks(round: Round, options: readonly PlanOption[]): readonly RoundMark[] {
  const { opens } = round.setting;
  const planned = options.flatMap(({ lines }) => lines);
  const candidates = [...planned, ...round.lines]
    .flatMap(({ at, text }, i) => {
      const verb = text.split(" ")[2] ?? "";
      const isShown = at !== null && at >= opens && at <= round.ends && VERBS.includes(verb);
      return isShown ? { at, verb, isPlanned: i < planned.length } : [];
    })
    .toSorted(
      (a, b) => +b.isPlanned - +a.isPlanned || VERBS.indexOf(a.verb) - VERBS.indexOf(b.verb),
    );
  const kept: RoundMark[] = [];
  for (const mark of candidates)
    if (kept.every(({ at }) => Math.abs(at - mark.at) >= MIN_GAP * (round.ends - opens)))
      kept.push(mark);
  return kept.toSorted((a, b) => a.at - b.at);
}
