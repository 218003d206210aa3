import { resolveMessageRef, type Step } from "../sim/message-ref.ts";
import type { NodeId } from "../sim/behavior.ts";
import type { Intervention } from "../sim/intervention.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { applySetting, areSettingsValid } from "../sim/settings.ts";
import type { Micros } from "../sim/time.ts";
import type { World } from "../sim/world.ts";
import type { SearchTarget } from "./target.ts";
import { Play, type FailureEvent, type Start } from "./play.ts";

/** A replay that reproduced the failure. */
export interface Replayed {
  /** The interventions that were applied. Their message IDs are updated to match this replay. */
  readonly steps: readonly Step[];
  readonly failure: FailureEvent;
  readonly at: Micros;
  /** The number of trace events up to the failure. */
  readonly events: number;
  /** The simulation state before each intervention in this replay. Copy a state before running it. */
  readonly checkpoints: readonly Checkpoint[];
  /** The replay's cost, as the number of queued events and interventions that it processed. */
  readonly played: number;
}

/** A saved simulation state, and the interventions that led to it. */
export interface Checkpoint {
  readonly world: World;
  readonly steps: readonly Step[];
}

/** Where a replay starts and which failure it looks for. */
export interface ReplayConfig {
  readonly scenario: LessonScenario;
  readonly start: Start;
  readonly target: SearchTarget;
  /** If true, look for an error thrown by protocol code instead of a violation. */
  readonly fault: boolean;
  /** The checkpoint to start from, or null to start at time zero. */
  readonly base: Checkpoint | null;
  /** The failure must occur by this time. */
  readonly limit: Micros;
}

/**
 * Replays a list of interventions. Removing a step shifts message IDs, so messages are matched by sender, recipient,
 * and type. Steps that refer to a missing message or produce invalid settings are skipped. The result's `failure` is
 * null if the target failure doesn't occur by the limit.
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
    // With different parameters, some nodes and keys may not exist.
    if (!nodesIn(step.what).every((node) => names.has(node))) continue;
    const key = step.what.type === "client" ? step.what.operation.key : undefined;
    if (key !== undefined && !play.scenario.keys.includes(key)) continue;
    while (!over() && play.next(step.at)) continue;
    if (over()) break;
    const what = resolveMessageRef(play.world, step);
    if (
      !what ||
      (what.type === "set" &&
        !areSettingsValid(play.scenario, applySetting(play.world.settings, what)))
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
