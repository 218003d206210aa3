/** Plays lessons' toys through the worker's code, as the page does. */
import { fileURLToPath } from "node:url";
import { readLessonFile } from "../../../../tools/vite/lessons.ts";
import type { Beat, Slider } from "../../../lessons/catalog/lesson-scenes.ts";
import { Host } from "../../../worker/host.ts";
import { sliderScale } from "../../../worker/messages/parameter-range.ts";
import { loadScenario, scenarioIds } from "../../../worker/scenarios.ts";
import { applyFrame, emptyRun } from "../run.ts";
import { measureToy, type Measurements } from "../toy-outcome.ts";

/** A toy's beat, with its lesson's ID, its scene's number, and the figure that it shows. */
type Toy = Beat & {
  readonly lesson: string;
  readonly scene: number;
  readonly figure: string | null;
};

/** Lists a lesson's toys. */
export function toysOf(lesson: string): Toy[] {
  const file = new URL(`../../../lessons/${lesson}/lesson.md`, import.meta.url);
  return readLessonFile(fileURLToPath(file)).scenes.flatMap(({ parts, shows }, i) => {
    const beat = parts.at(-1)!;
    if (beat.type !== "beat" || !beat.sliders) return [];
    return { ...beat, lesson, scene: i + 1, figure: beat.shows === undefined ? shows : beat.shows };
  });
}

async function open(script: string, parameters: Record<string, string>) {
  const host = new Host({ ids: scenarioIds, load: loadScenario }, () => () => false);
  const opened = await host.answer({ type: "open", script, changes: { parameters } });
  if (opened.type !== "opened") throw new Error(`The toy doesn’t open: ${JSON.stringify(opened)}`);
  return { host, ...opened };
}

/** Returns each slider's values, in order. */
export async function stopsOf({ run, sliders }: Toy): Promise<string[][]> {
  const { manifest } = await open(run!.script, {});
  return sliders!.map(({ parameter, limits }) => {
    const { range } = manifest.parameters.find(({ id }) => id === parameter)!;
    const { first, last, write } = sliderScale({ ...range!, ...limits });
    return Array.from({ length: last - first + 1 }, (_, i) => write(first + i));
  });
}

/** Measures the end of a toy with one value for each slider, or with none for the toy as it opens. */
export async function playToy(toy: Toy, values: readonly string[]): Promise<Measurements> {
  const { to } = toy.moves[0] as { to: { at: number } };
  const play = async (script: string, other: Slider["runs"]) => {
    const changes = values.flatMap((value, i) =>
      toy.sliders![i]!.runs === other ? [] : [[toy.sliders![i]!.parameter, value] as const],
    );
    const { host, frame } = await open(script, Object.fromEntries(changes));
    const run = applyFrame(emptyRun(), frame, 0);
    const reply = await host.answer({ type: "seek", to: to.at });
    if (reply.type !== "frame") throw new Error("The toy doesn’t play to its end.");
    return applyFrame(run, reply.frame, 0);
  };
  const { script, beside } = toy.run!;
  const top = await play(script, "bottom");
  return measureToy(toy.figure, top, beside && (await play(beside.script, "top")));
}
