/**
 * Tries every single allowed action on every exercise, at several moments, and lists the ones that win in the lesson's
 * `golden/exercise-winners.golden.txt`. Read each winner against the task, and add a `reject` hint if it's wrong.
 *
 *     npx vitest run --project=slow src/lessons/exercise-winners --update
 */
import { expect, test } from "vitest";
import { sweep } from "../../tools/vite/test-tiers.ts";
import { SECOND, type Intervention, type LessonScenario, type Micros } from "#sdk";
import { Attempt } from "../sdk/teaching/attempt.ts";
import type { Exercise, LessonScene } from "../sdk/teaching/scenes.ts";
import { summarizeWorld } from "../sdk/view/run-text.ts";
import type { TimedIntervention } from "../sim/intervention.ts";
import { Run } from "../sim/run.ts";
import { scriptSchemaOf } from "../sim/script-schema.ts";
import { formatIntervention } from "../sim/script-text.ts";
import { parseActions, parseScript } from "../sim/script.ts";
import { formatDuration } from "../sim/time.ts";
import { scenarioNamedIn } from "./testing/load-scenario.ts";
import { lessonOf } from "./testing/scenes.ts";
import { singleActions } from "./testing/single-actions.ts";

const ids = Object.keys(import.meta.glob("./*/lesson.md")).map((path) => path.split("/")[1]!);

/** How often an attempt is graded while it plays, in simulated µs. The solution is graded more often to time its win. */
const ATTEMPT_INTERVAL = SECOND / 2;
const SOLUTION_INTERVAL = SECOND / 10;
/** The number of evenly spaced moments to try, from the exercise's start to the time when its solution wins. */
const MOMENTS = 4;
/** The evenly spaced moments are rounded to this many simulated µs. */
const ROUNDING = 10_000;

/**
 * Plays an attempt, and returns the time at which it first counts as solved, or null if it never does. The
 * attempt forks from the run's current branch, so the events before its first action aren't simulated again.
 */
function timeOfWin(
  run: Run<LessonScenario>,
  task: Exercise,
  actions: readonly TimedIntervention[],
  interval: Micros,
): Micros | null {
  const steps = [...run.script.steps, ...actions].toSorted((a, b) => a.at - b.at);
  run.adopt(steps, actions[0]!.at, "");
  const attempt = new Attempt(run, { type: "task", task });
  for (;;) {
    const { met, rejected } = attempt.status();
    if (met) return run.time;
    if (rejected || run.time >= task.ends) return null;
    run.seek(Math.min(task.ends, run.time + interval));
  }
}

/** Returns the times at which to try each action: those that the solution uses, plus a few evenly spaced ones. */
function momentsOf(run: Run<LessonScenario>, task: Exercise): readonly Micros[] {
  const solution = parseActions(task.solution.join("\n"), scriptSchemaOf(run.scenario), 0);
  const won = timeOfWin(run, task, solution, SOLUTION_INTERVAL);
  expect.soft(won, `the solution of “${task.title}” must win in time`).not.toBeNull();
  const step = Math.floor(((won ?? task.ends) - task.opens) / MOMENTS / ROUNDING) * ROUNDING;
  const spaced = Array.from({ length: MOMENTS }, (_, i) => task.opens + i * step);
  return [...new Set([...spaced, ...solution.map(({ at }) => at)])].toSorted((a, b) => a - b);
}

/** Formats an action as a script line, followed by a description of its message if it has one. */
function describeAction(what: Intervention, { world, scenario }: Run<LessonScenario>): string {
  const line = formatIntervention(what);
  if (!("message" in what)) return line;
  const index = [...world.packets.keys()].indexOf(what.message);
  return `${line} (${summarizeWorld(world, scenario).messages[index]!.replace(/ \(m\d+.*$/, "")})`;
}

/** Returns an exercise's section of the golden file. Actions that win at the same moments share a line. */
async function listWinners({ stage }: LessonScene, task: Exercise): Promise<string> {
  const scenario = await scenarioNamedIn(task.script);
  const run = new Run(scenario, parseScript(task.script, scriptSchemaOf(scenario)));
  const nodes = (task.stage ?? stage ?? run.scenario.nodes).map(({ id }) => id);
  const moments = momentsOf(run, task);
  const winningMoments = new Map<string, string[]>();
  let attempts = 0;
  for (const at of moments) {
    run.adopt(run.script.steps, at, "");
    const actions = singleActions(run, task, nodes).map((what) => ({
      what,
      name: describeAction(what, run),
    }));
    attempts += actions.length;
    for (const { what, name } of actions)
      if (timeOfWin(run, task, [{ at, what }], ATTEMPT_INTERVAL) !== null)
        winningMoments.set(name, [...(winningMoments.get(name) ?? []), formatDuration(at)]);
  }
  const groups = new Map<string, string[]>();
  for (const [name, times] of winningMoments) {
    const when = times.length === moments.length ? "always" : `at ${times.join(", ")}`;
    groups.set(when, [...(groups.get(when) ?? []), name]);
  }
  const lines = [...groups].map(([when, names]) => `${when}: ${names.join("; ")}`);
  return [
    task.title,
    `${attempts} attempts at ${moments.map((at) => formatDuration(at)).join(", ")}`,
    ...(lines.length > 0 ? lines : ["no single action wins"]),
  ].join("\n  ");
}

test.each(sweep(ids))("%s", async (id) => {
  const sections: string[] = [];
  for (const [i, scene] of lessonOf(id).scenes.entries())
    if (scene.turn) sections.push(`Scene ${i + 1}: ${await listWinners(scene, scene.turn)}\n`);
  await expect(sections.join("\n")).toMatchFileSnapshot(
    `./${id}/golden/exercise-winners.golden.txt`,
  );
});
