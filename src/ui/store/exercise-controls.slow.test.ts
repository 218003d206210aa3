/**
 * Plays every exercise's solution through the worker's code, and checks that the page offers a control for each step.
 * The lessons' own tests enter solutions as script lines, which a learner can't do.
 */
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { readLessonFile } from "../../../tools/vite/lessons.ts";
import { Host } from "../../worker/host.ts";
import type { Request } from "../../worker/messages/index.ts";
import { loadScenario, scenarioIds } from "../../worker/scenarios.ts";
import { movesFor, type Playing } from "./exercise-moves.ts";
import { applyFrame, emptyRun, type Run } from "./run.ts";
import { parseScriptTime } from "./scripts.ts";
import type { Target } from "./target.ts";

/** Returns everything that a click can reach. */
function targetsOf({ manifest, cast }: Playing, run: Run): Target[] {
  const isShown = ({ from, to }: { from: string; to: string }): boolean =>
    cast.includes(from) && cast.includes(to);
  const links =
    manifest.links === "all"
      ? cast.flatMap((from) => cast.map((to) => ({ from, to })))
      : manifest.links.flatMap(({ from, to }) => [
          { from, to },
          { from: to, to: from },
        ]);
  return [
    ...cast.map((id) => ({ type: "node", id }) as const),
    ...links.filter(isShown).map(({ from, to }) => ({ type: "link", from, to }) as const),
    ...[...run.packets.values()]
      .filter(isShown)
      .map(({ id }) => ({ type: "message", id }) as const),
  ];
}

/** Returns whether a click on the canvas, or a control beside it, can enter a script line. */
function isOffered(line: string, playing: Playing, run: Run): boolean {
  const { exercise, manifest, cast } = playing;
  const [verb = "", subject = "", value = ""] = line.split(" ");
  const isAllowed = exercise.tools.some((tool) => tool.split(" ")[0] === verb);
  switch (verb) {
    case "client":
      return exercise.requests?.some((request) => request.line === line) === true;
    case "set": {
      const values =
        exercise.choices?.find(({ parameter }) => parameter === subject)?.values ??
        manifest.parameters.find(({ id }) => id === subject)!.values.map((one) => one.value);
      return exercise.tools.includes(`set ${subject}`) && values.includes(value);
    }
    case "rule":
      return exercise.tools.includes(`rule ${subject}`);
    // These tools take any value, for a node or a link that the learner picks.
    case "latency":
    case "clock":
    case "drift":
    case "lie":
      return isAllowed && subject.split(/[->]/).every((id) => cast.includes(id));
  }
  if (verb === "partition" || line === "heal" || line.includes("|")) return isAllowed;
  return targetsOf(playing, run).some((target) =>
    movesFor(target, run, playing).some((move) => move.line === line),
  );
}

describe.each(scenarioIds)("%s", (id) => {
  test("the page's controls can enter every exercise's solution", async () => {
    const file = new URL(`../../lessons/${id}/lesson.md`, import.meta.url);
    const lesson = readLessonFile(fileURLToPath(file));
    const problems: string[] = [];
    for (const [i, { turn: exercise, stage }] of [lesson, lesson.child!].flatMap(({ scenes }) => [
      ...scenes.entries(),
    ])) {
      if (!exercise) continue;
      const host = new Host({ ids: scenarioIds, load: loadScenario }, () => () => false);
      const opened = await host.answer({ type: "open", script: exercise.script });
      if (opened.type !== "opened") throw new Error(`Scene ${i + 1} doesn’t open.`);
      const { manifest } = opened;
      const cast = (exercise.stage ?? stage ?? manifest.nodes).map((node) => node.id);
      const playing = { exercise, manifest, cast, isChild: false };
      let run = applyFrame(emptyRun(), opened.frame, 0);
      const send = async (request: Request): Promise<void> => {
        const reply = await host.answer(request);
        if (reply.type === "frame") run = applyFrame(run, reply.frame, 0);
        else problems.push(`Scene ${i + 1}: the worker refuses ${JSON.stringify(request)}.`);
      };
      for (const step of exercise.solution) {
        const [, time = "", line = ""] = /^at (\S+) (.*)$/.exec(step)!;
        await send({ type: "seek", to: parseScriptTime(time)! });
        if (!isOffered(line, playing, run))
          problems.push(`Scene ${i + 1}: no control for “${line}.”`);
        await send({ type: "act", text: line });
      }
      for (const { line } of exercise.requests ?? []) {
        if (
          !exercise.tools.some((tool) => ["client", `client ${line.split(" ")[2]}`].includes(tool))
        )
          problems.push(`Scene ${i + 1}: no tool allows “${line}.”`);
        await send({ type: "act", text: line });
      }
    }
    expect(problems).toEqual([]);
  });
});
