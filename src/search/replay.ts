import { aimed, type Step } from "../sim/message-ref.ts";
import type { NodeId } from "../sim/behavior.ts";
import type { Intervention } from "../sim/intervention.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { applySetting, canWork } from "../sim/settings.ts";
import type { Micros } from "../sim/time.ts";
import type { World } from "../sim/world.ts";
import type { SearchTarget } from "./target.ts";
import { Play, type FailureEvent, type Start } from "./play.ts";

/** A convicted run, played again. */
export interface Replayed {
  /** Its interventions as they were carried out: messages by the numbers that they have in this run. */
  readonly steps: readonly Step[];
  readonly failure: FailureEvent;
  readonly at: Micros;
  /** Trace events up to the conviction. */
  readonly events: number;
  /** The world before each of its own interventions, and what had been done to it. Never played on themselves. */
  readonly checkpoints: readonly Checkpoint[];
  /** Queue entries and interventions that it took to find out. */
  readonly played: number;
}

/** A world, and the interventions that led there. */
export interface Checkpoint {
  readonly world: World;
  readonly steps: readonly Step[];
}

/** Where a replay begins, and what is asked of it. */
export interface ReplayConfig {
  readonly scenario: LessonScenario;
  readonly start: Start;
  readonly target: SearchTarget;
  /** The machine's throwing is the crime, not a verdict. */
  readonly fault: boolean;
  /** A world that the first `steps` lead to; null: time zero. */
  readonly base: Checkpoint | null;
  /** It has to happen by then. */
  readonly limit: Micros;
}

/**
 * Plays a list of interventions. A message that has another number in this run, because an earlier step is missing, is
 * found again by sender, receiver and type; a step about a message that is not there is left out, and so is a setting that cannot work.
 * Null when nothing charged happens by the limit.
 */
export function replay(
  { scenario, start, target, fault, base, limit }: ReplayConfig,
  steps: readonly Step[],
): Replayed | { readonly played: number; readonly failure: null } {
  const play = new Play(scenario, start, target);
  if (base) play.resume(base.world, base.steps);
  else play.begin();
  const over = (): boolean => (fault ? play.broken : play.reproduced) !== null;
  const names = new Set(play.scenario.nodes.map(({ id }) => id));
  const checkpoints: Checkpoint[] = [];
  for (const step of steps) {
    // Under other knobs there may be fewer nodes, and fewer keys.
    if (!nodesIn(step.what).every((node) => names.has(node))) continue;
    const key = step.what.type === "client" ? step.what.operation.key : undefined;
    if (key !== undefined && !play.scenario.keys.includes(key)) continue;
    while (!over() && play.next(step.at)) continue;
    if (over()) break;
    const what = aimed(play.world, step);
    if (
      !what ||
      (what.type === "set" && !canWork(play.scenario, applySetting(play.world.settings, what)))
    )
      continue;
    checkpoints.push({ world: play.world.copy(), steps: play.steps.slice() });
    play.act(step.at, what);
  }
  while (!over() && play.next(limit)) continue;
  const failure = fault ? play.broken : play.reproduced;
  const { played } = play;
  if (failure === null || play.time > limit) return { played, failure: null };
  return {
    steps: play.steps,
    failure,
    at: play.time,
    events: failure.id,
    checkpoints,
    played,
  };
}

/** The nodes that an intervention names. */
function nodesIn(what: Intervention): readonly NodeId[] {
  if ("node" in what) return [what.node];
  if ("client" in what) return [what.client];
  if ("groups" in what) return what.groups.flat();
  if ("link" in what && what.link !== null && what.link !== "timers")
    return [what.link.from, what.link.to];
  return [];
}
