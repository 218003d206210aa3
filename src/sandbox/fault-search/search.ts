/**
 * The two steps of the fault search: planning the runs, and trying one of them. Both are deterministic, and the runs
 * are independent, so several workers can try them at the same time (`worker/messages/fault-search.ts`).
 */
import { SECOND } from "#sdk";
import type { Script } from "../../sim/intervention.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { formatScript, formatStep } from "../../sim/script-text.ts";
import type { Goal, GoalResult } from "../content/goals.ts";
import type { Design } from "../design/design.ts";
import { measureGoals, Trial } from "../grading/trial.ts";
import { scenario } from "../scenario.ts";
import { designOf, inject, stepsOf, type AimedFault } from "./aim.ts";
import { combinationsOf } from "./combinations.ts";
import { describeFault, lessonFor } from "./describe.ts";
import { componentOf, faultsOf, type Fault } from "./faults.ts";
import { withLightTraffic } from "./light-traffic.ts";
import type { Candidate, Finding, Outcome, Plan, Problem } from "./results.ts";

/** The average number of requests per second in a run with light traffic. */
const LIGHT_RATE = 100;
/**
 * The simulator steps to spend on runs with one, two, and three faults. Light traffic covers many more combinations,
 * but some failures need the full load, such as losing one of two busy instances.
 */
const BUDGETS = [
  { light: 2_000_000, full: 4_000_000 },
  { light: 1_500_000, full: 1_000_000 },
  { light: 500_000, full: 250_000 },
];
/** What a run costs apart from its own steps, in steps. */
const OVERHEAD = 2_000;
/** However costly a run is, this many single faults are tried at each level of traffic. */
const FEWEST = 12;

/** The run without faults at one level of traffic. */
interface Baseline {
  readonly results: readonly GoalResult[];
  /** The number of simulator steps from the moment of the faults to the end. */
  readonly cost: number;
  readonly requests: number;
}

export class FaultSearch {
  private readonly script: Script;
  private readonly baselines = new Map<number, Baseline>();
  private readonly starts = new Map<number, Trial>();

  /** @throws ScriptError if the problem's script is invalid. */
  constructor(private readonly problem: Problem) {
    const { hash: _, ...script } = parseScript(problem.script, scriptSchemaOf(scenario));
    this.script = { ...script, until: problem.until };
  }

  /** Plays the design without faults. If it meets its goals, lists the runs to try. */
  plan(): Plan {
    const { goals, until, maxFaults } = this.problem;
    const full = this.baseline(1);
    const design = designOf(this.startWith(1).world);
    if (full.results.some(({ isMet }) => !isMet))
      return { unprovoked: this.report(design, [], full.results), candidates: [], possible: [] };
    const fraction = (LIGHT_RATE * until) / SECOND / full.requests;
    const singles = faultsOf(design);
    const levels = BUDGETS.slice(0, maxFaults).map((budget, i) => {
      const all = combinationsOf(design, singles, i + 1).filter(
        ({ faults }) => this.openGoals(faults, goals).length > 0,
      );
      const within = (steps: number, traffic: number): Candidate[] => {
        const affordable = Math.floor(steps / (this.baseline(traffic).cost + OVERHEAD));
        return all
          .slice(0, Math.max(affordable, i === 0 ? FEWEST : 0))
          .map((candidate) => ({ ...candidate, traffic }));
      };
      const candidates =
        fraction < 0.4
          ? [...within(budget.light, fraction), ...within(budget.full, 1)]
          : within(budget.light + budget.full, 1);
      return { candidates, possible: all.length };
    });
    return {
      unprovoked: null,
      candidates: levels.flatMap(({ candidates }) => candidates),
      possible: levels.map(({ possible }) => possible),
    };
  }

  /** Plays one of the plan's runs. If it violates a goal, minimizes its faults. */
  attempt(candidate: Candidate): Outcome {
    const { goals, until } = this.problem;
    const { faults, traffic } = candidate;
    // Some goals can't be met with light traffic, such as a number of sales.
    const testable =
      traffic === 1
        ? goals
        : this.baseline(traffic).results.flatMap(({ goal, isMet }) => (isMet ? goal : []));
    const open = this.openGoals(faults, testable);
    if (open.length === 0) return "skipped";
    const trial = this.startWith(traffic).fork();
    const design = designOf(trial.world);
    const aimed = inject(trial, candidate);
    if (aimed === null) return "skipped";
    trial.playTo(until);
    const violated = trial.results().find(({ goal, isMet }) => !isMet && open.includes(goal));
    if (violated === undefined) return "survived";
    if (traffic < 1) return this.attempt({ ...candidate, traffic: 1 });
    return this.minimize(design, aimed, violated.goal) ?? "survived";
  }

  /**
   * Removes faults until each one that remains is needed to violate `goal`. Returns null if these faults don't violate
   * it. The finding also lists any other goal that needs them all.
   */
  private minimize(
    design: Design,
    faults: readonly AimedFault[],
    goal: Goal,
    violated = this.violationsOf(faults),
  ): Finding | null {
    const has = (results: readonly GoalResult[], wanted: Goal) =>
      results.some((one) => one.goal === wanted);
    if (!has(violated, goal)) return null;
    let needingAll = violated;
    // The plan has already shown that every goal is met without faults.
    for (const spared of faults.length > 1 ? faults : []) {
      const fewer = faults
        .filter((one) => one !== spared)
        .map((one) => (one.at > spared.at ? withoutRole(one) : one));
      const still = this.violationsOf(fewer);
      if (has(still, goal)) return this.minimize(design, fewer, goal, still);
      needingAll = needingAll.filter((one) => !has(still, one.goal));
    }
    return this.report(design, faults, needingAll);
  }

  /** Plays the text of a script from the start, so that the results are exactly what a replay shows. */
  private violationsOf(faults: readonly AimedFault[]): GoalResult[] {
    const { goals, until } = this.problem;
    return measureGoals(this.scriptWith(faults), goals, until).filter(({ isMet }) => !isMet);
  }

  private report(
    design: Design,
    aimed: readonly AimedFault[],
    results: readonly GoalResult[],
  ): Finding {
    const [first, ...others] = results.filter(({ isMet }) => !isMet);
    const violations = [first!, ...others] as const;
    const faults = aimed.map(({ fault }) => fault);
    return {
      faults: aimed.map((one) => ({
        type: one.fault.type,
        at: one.at,
        text: describeFault(design, one),
        lines: one.steps.map(formatStep),
      })),
      violations,
      script: this.scriptWith(aimed),
      lesson: lessonFor(design, faults, first!.goal.measure),
      weakness: {
        components: faults.map(componentOf),
        goals: violations.map(({ goal }) => goal.label),
      },
    };
  }

  private scriptWith(faults: readonly AimedFault[]): string {
    return formatScript({ ...this.script, steps: stepsOf(faults, this.script.steps) });
  }

  /** Leaves out the goals that are known to be violated by faults in the same components, or in only some of them. */
  private openGoals(faults: readonly Fault[], goals: readonly Goal[]): Goal[] {
    const components = faults.map(componentOf);
    const count = (list: readonly string[], name: string) =>
      list.filter((one) => one === name).length;
    const known = this.problem.known.filter((weakness) =>
      weakness.components.every(
        (name) => count(weakness.components, name) <= count(components, name),
      ),
    );
    return goals.filter(({ label }) => !known.some((weakness) => weakness.goals.includes(label)));
  }

  /** Returns the run without faults at the moment when they can begin. Fork it before playing it. */
  private startWith(traffic: number): Trial {
    if (!this.starts.has(traffic)) {
      const { goals, moment } = this.problem;
      const full = new Trial(this.script, goals);
      const trial =
        traffic === 1
          ? full
          : new Trial(withLightTraffic(this.script, designOf(full.world), traffic), goals);
      trial.playTo(moment);
      this.starts.set(traffic, trial);
    }
    return this.starts.get(traffic)!;
  }

  private baseline(traffic: number): Baseline {
    if (!this.baselines.has(traffic)) {
      const start = this.startWith(traffic);
      const trial = start.fork();
      trial.playTo(this.problem.until);
      const { steps, counters } = trial.world;
      const cost = steps - start.world.steps;
      this.baselines.set(traffic, { results: trial.results(), cost, requests: counters.calls });
    }
    return this.baselines.get(traffic)!;
  }
}

/** Forgets whether a fault's node was the leader, because that can depend on an earlier fault that was removed. */
function withoutRole(aimed: AimedFault): AimedFault {
  const { fault } = aimed;
  return "target" in fault
    ? { ...aimed, fault: { ...fault, target: { ...fault.target, role: "instance" } } }
    : aimed;
}
