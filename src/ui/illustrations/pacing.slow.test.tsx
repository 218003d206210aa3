/** Plays every illustrated beat at its real pace, and fails if the picture stands still for so long that it seems stuck. */
import { existsSync, readdirSync } from "node:fs";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { sweep } from "../../../tools/vite/test-tiers.ts";
import { scenarioNamedIn } from "../../lessons/testing/load-scenario.ts";
import { eventsOf, lessonOf } from "../../lessons/testing/scenes.ts";
import type { Beat, LessonScene } from "../../sdk/teaching/scenes.ts";
import { findStopTimes, splitIntoSegments } from "../../sdk/teaching/stops.ts";
import { Run } from "../../sim/run.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { parseScript } from "../../sim/script.ts";
import { UndoHistory } from "../../sim/undo-history.ts";
import { Frames } from "../../worker/frames.ts";
import { travelersOf } from "../features/scenes/figures/travelers.ts";
import { applyFrame, emptyRun } from "../store/run.ts";
import { EnvironmentContext, type Drawing } from "./kit/drawing.ts";
import { testEnvironment } from "./test-environment.ts";

/** The time between two frames, and the longest that a picture may stand still, in wall seconds. */
const FRAME_INTERVAL = 0.5;
const MAX_STILL = 3;

const drawings = import.meta.glob<Drawing<unknown>>(["./*/*.tsx", "!./kit/*"], {
  import: "default",
});
const lessons = readdirSync("src/ui/illustrations").filter((name) =>
  existsSync(`src/lessons/${name}/runs`),
);

async function startRun(script: string) {
  const scenario = await scenarioNamedIn(script);
  return new Run(scenario, parseScript(script, scriptSchemaOf(scenario)));
}

/** Returns a function that draws one of a run's figures at increasing times. It returns null for other kinds of figures. */
async function createRenderer(script: string) {
  const run = await startRun(script);
  const frames = new Frames(run, new UndoHistory(run));
  let shown = applyFrame(emptyRun(), frames.make(true, null), 0);
  return async (id: string, since: number, time: number): Promise<string | null> => {
    run.seek(time);
    shown = applyFrame(shown, frames.make(false, null), 0);
    const figure = shown.figures[id];
    if (figure?.type !== "illustration") return null;
    const { Picture, sizes } = await drawings[`./${figure.name}.tsx`]!();
    const [width, height] = sizes[0];
    const props = { facts: figure.facts, width, height, time, deciding: null };
    return renderToStaticMarkup(
      <EnvironmentContext value={testEnvironment(shown)}>
        <svg>
          <Picture {...props} messages={travelersOf(shown, since)} />
        </svg>
      </EnvironmentContext>,
    );
  };
}

/** Returns the time of each of a beat's frames, in simulated µs. Deliberate pauses (`halt`) get no frames. */
function frameTimes(beat: Beat, scenePace: number, start: number, stops: readonly number[]) {
  const times: number[] = [];
  let wall = 0;
  for (const [i, move] of beat.moves.filter((one) => "to" in one).entries()) {
    const from = stops[i - 1] ?? start;
    const speed = (move.pace ?? scenePace) * SECOND;
    const duration = (stops[i]! - from) / speed;
    for (; wall <= duration; wall += FRAME_INTERVAL) times.push(Math.round(from + wall * speed));
    wall -= duration;
  }
  return times;
}

/** Returns the first and last index of each stretch of equal frames. */
function stillStretches(frames: readonly string[]): (readonly [number, number])[] {
  const starts = frames.flatMap((frame, i) => (frame === frames[i - 1] ? [] : [i]));
  return starts.map((first, i) => [first, (starts[i + 1] ?? frames.length) - 1]);
}

/** Yields a sentence for each time that a scene's picture stands still for too long. */
async function* findFreezes(scene: LessonScene, sceneNumber: number): AsyncGenerator<string> {
  let beatNumber = 0;
  for (const segment of splitIntoSegments(scene)) {
    const { script, beside, opens, parts } = segment;
    const whole = await startRun(script);
    whole.seek(whole.script.until ?? 60 * SECOND);
    const stops = findStopTimes(segment, eventsOf(whole));
    const scripts = beside ? [script, beside.script] : [script];
    const renderers = await Promise.all(scripts.map(createRenderer));
    for (const [i, beat] of parts.entries()) {
      if (beat.type !== "beat") continue;
      beatNumber++;
      const id = beat.shows === undefined ? scene.shows : beat.shows;
      if (id === null) continue;
      const start = stops.slice(0, i).flat().at(-1) ?? opens;
      const times = frameTimes(beat, scene.pace, start, stops[i]!);
      const frames: string[] = [];
      for (const time of times) {
        const pictures = await Promise.all(renderers.map((draw) => draw(id, start, time)));
        if (pictures.includes(null)) break;
        frames.push(pictures.join(""));
      }
      for (const [first, last] of stillStretches(frames)) {
        const seconds = (last - first) * FRAME_INTERVAL;
        if (seconds >= MAX_STILL)
          yield `Beat ${sceneNumber}.${beatNumber} stands still for ${seconds} s, from ${times[first]} to ${times[last]} simulated µs.`;
      }
    }
  }
}

test.each(sweep(lessons))("%s", async (lesson) => {
  const freezes: string[] = [];
  for (const [i, scene] of lessonOf(lesson).scenes.entries())
    for await (const freeze of findFreezes(scene, i + 1)) freezes.push(freeze);
  expect(freezes, "show the wait, or skip it with `fast`").toEqual([]);
});
