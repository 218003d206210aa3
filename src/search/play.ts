import { aimedStep, type Step } from "../sim/message-ref.ts";
import { Engine, type Reaction } from "../sim/engine.ts";
import type { Intervention, Script } from "../sim/intervention.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { startingSettings } from "../sim/settings.ts";
import type { Micros } from "../sim/time.ts";
import type { TraceEvent, TraceEventOf } from "../sim/trace.ts";
import { scenarioAt } from "../sim/variant.ts";
import type { World } from "../sim/world.ts";
import type { SearchTarget } from "./target.ts";

/** How a run starts, short of its interventions. */
export type Start = Pick<Script, "scenario" | "seed" | "parameters" | "rules" | "initially">;

/** How a script starts, under a seed and knobs that may be others. */
export function startOf(
  { scenario, seed, parameters, rules, initially }: Start,
  other: Partial<Pick<Start, "seed" | "parameters">> = {},
): Start {
  return { scenario, seed, parameters, rules, ...(initially && { initially }), ...other };
}

/** Why a run is over: what was charged happened, or a machine threw. */
export type FailureEvent = TraceEventOf<"verdict"> | TraceEventOf<"error">;

/** A run without a history: it plays on, remembers its interventions, and knows when it is convicted. */
export class Play {
  readonly scenario: LessonScenario;
  steps: Step[] = [];
  /** What the last step or intervention did. */
  events: TraceEvent[] = [];
  /** The last reaction of a node in the last step; null when none reacted. */
  reaction: Reaction | null = null;
  /** The first verdict that counts. */
  reproduced: TraceEventOf<"verdict"> | null = null;
  /** The first machine that threw. */
  broken: TraceEventOf<"error"> | null = null;
  /** Queue entries and interventions played here. */
  played = 0;
  private readonly engine: Engine;

  constructor(
    scenario: LessonScenario,
    readonly start: Start,
    private readonly target: SearchTarget,
  ) {
    this.scenario = scenarioAt(scenario, start.parameters, start.seed);
    const settings = startingSettings(scenario, start);
    const sink = (event: TraceEvent): void => {
      this.events.push(event);
      if (event.type === "verdict") {
        if (this.reproduced === null && this.target.counts(event, this.world.settings))
          this.reproduced = event;
      } else if (event.type === "error") this.broken ??= event;
    };
    this.engine = new Engine(this.scenario, start.seed, settings, { sink, metered: false });
    this.engine.onReaction = (reaction) => (this.reaction = reaction);
  }

  get world(): World {
    return this.engine.world;
  }

  get time(): Micros {
    return this.engine.world.time;
  }

  /** From time zero. */
  begin(): void {
    this.engine.start(this.start.initially);
  }

  /** From a moment of another play of the same start. The world is copied. */
  resume(world: World, steps: readonly Step[]): void {
    this.engine.world = world.copy();
    this.engine.breakReason = null;
    this.steps = [...steps];
    this.events.length = 0;
    this.reproduced = null;
    this.broken = null;
  }

  /** Plays the next entry that is due at `limit` or before; false when there is none. */
  next(limit: Micros): boolean {
    this.events = [];
    this.reaction = null;
    const moved = this.engine.next(limit);
    if (moved) this.played++;
    return moved;
  }

  /** Plays to a time, whatever happens on the way. */
  settle(time: Micros): void {
    while (this.next(time)) continue;
    this.engine.idle(time);
  }

  /** An intervention, after everything due at its time or before. What the settling of the instant did is part of `events`. */
  act(at: Micros, what: Intervention): void {
    const step = aimedStep(this.world, { at, what });
    this.events.length = 0;
    this.engine.apply(at, what);
    this.played++;
    this.steps.push(step);
  }
}
