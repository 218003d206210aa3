/** Draws every illustration at many moments of its lesson's runs and of runs with faults. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { sweep } from "../../../tools/vite/test-tiers.ts";
import { SECOND, type Illustration, type LessonScenario } from "#sdk";
import { play } from "../../lessons/testing/play.ts";
import { readFigures } from "../../sdk/view/read-metrics.ts";
import { stressScript } from "../../search/stress.ts";
import type { Run } from "../../sim/run.ts";
import { UndoHistory } from "../../sim/undo-history.ts";
import { Frames } from "../../worker/frames.ts";
import { travelersOf } from "../features/scenes/figures/travelers.ts";
import { applyFrame, emptyRun, type Run as ShownRun } from "../store/run.ts";
import { EnvironmentContext, type Drawing, type Environment } from "./kit/drawing.ts";
import { testEnvironment } from "./test-environment.ts";

const scenarios = import.meta.glob<LessonScenario>("/src/lessons/*/scenario.ts", {
  import: "scenario",
});
const drawings = import.meta.glob<Drawing<unknown>>(["./*/*.tsx", "!./kit/*"], {
  import: "default",
});
const folders = readdirSync("src/ui/illustrations").filter((name) =>
  existsSync(`src/lessons/${name}/runs`),
);

/** The moments to draw, as fractions of a run. */
const MOMENTS = [0, 0.2, 0.35, 0.5, 0.65, 0.8, 0.9, 1];
/** Long runs are cut off here, in simulated µs. */
const LONGEST = 12_000_000;

const environmentFor = (isForChild: boolean, shown: ShownRun): Environment => ({
  ...testEnvironment(shown),
  faceOf: () => (isForChild ? "owl" : undefined),
  isCut: () => isForChild,
  isCutEitherWay: () => isForChild,
  isIntroduced: () => isForChild,
  emblemUrl(name) {
    expect(existsSync(`public/emblems/${name}.svg`), `the emblem “${name}”`).toBe(true);
    return name;
  },
  isForChild,
  // Only the lab's runs are drawn with their nodes.
  isLab: shown.nodes.size > 0,
});

/** How many times each illustration has been drawn. */
const drawCounts = new Map<string, number>();

/** Draws an illustration at each of its sizes the first time, and after that at one size in turn, which is faster. */
async function expectToDraw(
  { name, facts }: Illustration,
  shown: ShownRun,
  where: string,
  isForChild: boolean,
): Promise<void> {
  const drawing = await drawings[`./${name}.tsx`]?.();
  if (!drawing) throw new Error(`There is no drawing named “${name}.”`);
  const count = drawCounts.get(name) ?? 0;
  drawCounts.set(name, count + 1);
  const sizes = drawing.sizes.filter((_, i, all) => count === 0 || i === count % all.length);
  for (const [width, height] of sizes) {
    const { time } = shown;
    const messages = travelersOf(shown, time - SECOND);
    const props = { facts, width, height, time, messages, deciding: null };
    const markup = renderToStaticMarkup(
      <EnvironmentContext value={environmentFor(isForChild, shown)}>
        <svg aria-label={drawing.describe(props)}>
          <drawing.Picture {...props} />
        </svg>
      </EnvironmentContext>,
    );
    const at = markup.search(/NaN|undefined|Infinity|\[object|(width|height| r)="-\d/);
    const broken = at < 0 ? undefined : markup.slice(Math.max(0, at - 60), at + 20);
    expect(broken, `${name}, ${width} wide, in ${where}`).toBeUndefined();
    // A picture without any facts can't be showing the run.
    if (facts === null || JSON.stringify(facts) === "{}")
      expect(markup, `${name}, ${width} wide, needs an ExampleTag`).toMatch(/>(Sketch|Pretend)</);
  }
}

/** Returns a lesson's runs by name. In the last ones, a node is down from the start or crashes a little later. */
async function* runsOf(
  lesson: string,
): AsyncGenerator<readonly [string, Run<LessonScenario>, end: number]> {
  const load = (id: string) => scenarios[`/src/lessons/${id}/scenario.ts`]!();
  for (const file of readdirSync(`src/lessons/${lesson}/runs`).filter((name) =>
    name.endsWith(".txt"),
  )) {
    const script = readFileSync(`src/lessons/${lesson}/runs/${file}`, "utf8");
    const scenario = await load(/^scenario (\S+)/m.exec(script)?.[1] ?? lesson);
    const [, amount = "5", unit = "s"] = /^until ([\d.]+)(m?s)/m.exec(script) ?? [];
    const end = Math.min(LONGEST, Number(amount) * (unit === "s" ? 1e6 : 1e3));
    yield [file, play(scenario, `../../${lesson}/runs/${file}`, 0), end];
  }
  const scenario = await load(lesson);
  for (const { id } of [...scenario.nodes.slice(0, 2), scenario.nodes.at(-1)!])
    for (const script of [`crash ${id}`, `at 1.3s crash ${id}; at 4s restart ${id}`])
      yield [script, play(scenario, script, 0), 6_000_000];
}

test.each(sweep(folders))("%s", async (lesson) => {
  const seen = new Set<string>();
  const drawn = new Set<string>();
  for await (const [label, run, end] of runsOf(lesson))
    for (const moment of MOMENTS) {
      run.seek(Math.round(moment * end));
      for (const figure of Object.values(readFigures(run.scenario, run.world))) {
        if (figure?.type !== "illustration" || seen.has(JSON.stringify(figure))) continue;
        seen.add(JSON.stringify(figure));
        drawn.add(`./${figure.name}.tsx`);
        const shown = { ...emptyRun(), time: run.time };
        await expectToDraw(figure, shown, `${label} at ${run.time} µs`, seen.size % 3 === 0);
      }
    }
  const own = Object.keys(drawings).filter((path) => path.startsWith(`./${lesson}/`));
  expect(
    own.filter((path) => !drawn.has(path)),
    "drawings that no run uses",
  ).toEqual([]);
});

/** The number of runs with random settings and faults in which each lab's picture is drawn. */
const LAB_SEEDS = Number(process.env["NETSPLIT_SEEDS"] ?? 4);
/** A run with heavy traffic ends after this many steps. */
const MAX_STEPS = 20_000;

test.each(sweep(folders))("the picture in %s's lab can show any run", async (lesson) => {
  const scenario = await scenarios[`/src/lessons/${lesson}/scenario.ts`]!();
  const picture = scenario.lab?.picture;
  if (picture === undefined)
    throw new Error("This lesson has drawings, but its lab has no picture.");
  const start = play(scenario, "seed 1", 0);
  expect(readFigures(start.scenario, start.world)[picture]?.type).toBe("illustration");
  for (let seed = 1; seed <= LAB_SEEDS; seed++) {
    const script = stressScript(scenario, seed).split("\n").slice(1).join("; ");
    const run = play(scenario, script, 0);
    const frames = new Frames(run, new UndoHistory(run));
    let shown = emptyRun();
    for (let time = 0; time <= 18 * SECOND && run.world.steps < MAX_STEPS; time += 1_230_000) {
      run.seek(time);
      shown = applyFrame(shown, frames.make(time === 0, null), 0);
      const figure = shown.figures[picture];
      if (figure?.type === "illustration")
        await expectToDraw(figure, shown, `“${script}” at ${time} µs`, seed % 3 === 0);
    }
  }
});

test("every folder of drawings belongs to a lesson", () => {
  const owners = new Set(Object.keys(drawings).map((path) => path.split("/")[1]));
  expect([...owners].filter((owner) => !folders.includes(owner!))).toEqual([]);
});
