/** Plays a design once and measures goals. It keeps no trace or checkpoints, so it's faster than a `Run`. */
import { MILLISECOND, type Micros, type TraceEvent, type World } from "#sdk";
import { Engine } from "../../sim/engine.ts";
import type { Script, TimedIntervention } from "../../sim/intervention.ts";
import { stopRunaway } from "../../sim/run.ts";
import { parseActions, parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { startingSettings } from "../../sim/settings.ts";
import type { Goal, GoalResult, Measure } from "../content/goals.ts";
import { isBroker, type Kind } from "../design/kinds.ts";
import type { Anomaly } from "../measure/anomalies.ts";
import { statusOf } from "../measure/status.ts";
import { tallyOf, type Tally } from "../measure/tally.ts";
import type { BrokerData } from "../parts/broker.ts";
import { scenario } from "../scenario.ts";
import { Requests, type Reading } from "./requests.ts";

/** How often the counts of wrong results are compared with their goals. */
const CHECK_INTERVAL = 50 * MILLISECOND;

/** The measures that never go down, so that a goal stays violated once it's exceeded. */
const COUNTS = {
  "lost-writes": ({ anomalies }) => anomalies.counts["lost-writes"].count,
  "stale-reads": ({ anomalies }) => anomalies.counts["stale-reads"].count,
  "double-charges": ({ anomalies }) => anomalies.counts["double-charges"].count,
  oversold: ({ anomalies }) => anomalies.counts.oversold.count,
  sold: ({ answers }) => answers.sold,
  staleness: ({ answers }) => answers.maxStaleness / MILLISECOND,
  "own-writes-missed": ({ answers }) => answers.ownWritesMissed,
  "not-found": ({ answers }) => answers.notFound,
  "out-of-order": ({ messages }) => messages.figures()?.outOfOrder ?? 0,
} satisfies Partial<Record<Measure, (tally: Tally) => number>>;

/** The anomaly whose first example also illustrates a measure. */
const EXAMPLES: Partial<Record<Measure, Anomaly>> = {
  "lost-writes": "lost-writes",
  "stale-reads": "stale-reads",
  "double-charges": "double-charges",
  oversold: "oversold",
  undelivered: "lost-writes",
};

function isCount(measure: Measure): measure is keyof typeof COUNTS {
  return Object.hasOwn(COUNTS, measure);
}

/** One run that only moves forward. A `Run` of its `script` has the same results. */
export class Trial {
  /** Receives every trace event while it's set. */
  onEvent: ((event: TraceEvent) => void) | null = null;
  private readonly engine: Engine;
  private requests = new Requests();
  private readonly start: Script;
  private readonly steps: TimedIntervention[];
  private applied = 0;
  /** When each count's goal was last seen to hold before it was violated, in simulated µs. */
  private readonly violatedAt = new Map<Goal, Micros>();

  /** @param script - A Sandbox script, as text or already validated. @throws ScriptError */
  constructor(
    script: Script | string,
    private readonly goals: readonly Goal[],
  ) {
    this.start =
      typeof script === "string" ? parseScript(script, scriptSchemaOf(scenario)) : script;
    this.steps = [...this.start.steps];
    this.engine = new Engine(scenario, this.start.seed, startingSettings(scenario, this.start), {
      sink: (event) => {
        if (event.type === "error")
          throw new Error(`${event.node} threw at ${event.time} µs: ${event.data.error}`);
        this.requests.observe(event);
        this.onEvent?.(event);
      },
    });
    this.engine.start(this.start.initially);
  }

  /** The state at the present moment. Don't modify it. */
  get world(): World {
    return this.engine.world;
  }

  /** The script, including the lines that `act` has added. */
  get script(): Script {
    return { ...this.start, steps: [...this.steps] };
  }

  /** Whether some goal is already violated, whatever happens later. Only counts of wrong results can tell early. */
  get isLost(): boolean {
    return this.violatedAt.size > 0;
  }

  /** Returns an independent trial that continues from the present moment. */
  fork(): Trial {
    const fork = new Trial(this.script, this.goals);
    fork.engine.world = this.world.copy();
    fork.requests = this.requests.copy();
    fork.applied = this.applied;
    for (const [goal, time] of this.violatedAt) fork.violatedAt.set(goal, time);
    return fork;
  }

  /** Plays forward to a time in simulated µs. @throws Error if a node's code throws, or the run becomes too large. */
  playTo(end: Micros): void {
    const { engine, steps } = this;
    do {
      const from = this.world.time;
      const to = Math.max(from, Math.min(end, from + CHECK_INTERVAL));
      for (;;) {
        const step = steps[this.applied];
        while (engine.next(Math.min(to, step?.at ?? to))) stopRunaway(engine.world);
        if (step === undefined || step.at > to) break;
        engine.apply(step.at, step.what);
        this.applied++;
      }
      engine.idle(to);
      for (const goal of this.goals) {
        const { measure, atMost = Infinity } = goal;
        if (
          isCount(measure) &&
          !this.violatedAt.has(goal) &&
          COUNTS[measure](tallyOf(this.world)) > atMost
        )
          this.violatedAt.set(goal, from);
      }
    } while (this.world.time < end);
  }

  /** Adds script lines. They apply now, or later if they start with `at`. @throws ScriptError */
  act(lines: string): void {
    const { time, network } = this.world;
    this.steps.push(...parseActions(lines, scriptSchemaOf(network.scenario), time));
    this.steps.sort((a, b) => a.at - b.at);
    this.playTo(time);
  }

  /** Measures every goal over the run so far, in the order of the goals. */
  results(): GoalResult[] {
    return this.goals.map((goal) => {
      const { value, at } = this.read(goal);
      const { measure, atLeast = 0, atMost = Infinity } = goal;
      const isMet = value !== null && value >= atLeast && value <= atMost;
      if (isMet) return { goal, value, isMet, at: null, example: null };
      const anomaly = EXAMPLES[measure];
      const first = anomaly && tallyOf(this.world).anomalies.counts[anomaly].first;
      return { goal, value, isMet, at: first?.time ?? at, example: first?.text ?? null };
    });
  }

  private read(goal: Goal): Reading {
    const { requests, world } = this;
    const { measure } = goal;
    if (isCount(measure))
      return { value: COUNTS[measure](tallyOf(world)), at: this.violatedAt.get(goal) ?? null };
    switch (measure) {
      case "error-rate":
        return requests.fractionWithout(["ok"], goal, world.time);
      case "unanswered":
        return requests.fractionWithout(["ok", "fail"], goal, world.time);
      case "latency-p50":
        return requests.percentile(0.5, goal);
      case "latency-p99":
        return requests.percentile(0.99, goal);
      case "read-latency-p50":
        return requests.percentile(0.5, goal, "reads");
      case "served":
        return { value: world.counters.ok, at: null };
      case "cost":
        return { value: statusOf(world).total.cost, at: null };
      case "delivery-p99":
        return { value: tallyOf(world).messages.figures()?.p99Delay ?? null, at: null };
      case "undelivered":
        return { value: undelivered(world), at: null };
    }
  }
}

function undelivered(world: World): number {
  const { messages } = tallyOf(world);
  const waiting = world.nodes
    .filter(({ spec }) => isBroker(spec.kind as Kind))
    .map(({ disk }) => (disk["data"] as BrokerData | undefined)?.pending().length ?? 0);
  const setAside = messages.figures()?.deadLetters ?? 0;
  return [...waiting, ...Object.values(messages.lost)].reduce((sum, n) => sum + n, setAside);
}

/**
 * Plays a script to a time in simulated µs and measures goals over the whole run.
 * @throws ScriptError if the script is invalid.
 */
export function measureGoals(
  script: Script | string,
  goals: readonly Goal[],
  until: Micros,
): GoalResult[] {
  const trial = new Trial(script, goals);
  trial.playTo(until);
  return trial.results();
}
