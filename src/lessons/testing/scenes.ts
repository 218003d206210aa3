/**
 * Plays a lesson's scenes and tests that every step (beat) finishes. Also tests that every exercise is solvable,
 * that doing nothing doesn't solve it, and that each hint's wrong attempts get that hint.
 */
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { afterAll, describe, expect, test } from "vitest";
import { SECOND, type Intervention, type LessonScenario } from "#sdk";
import { readLessonFile } from "../../../tools/vite/lessons.ts";
import { readFigures, readMetricValues } from "../../sdk/view/read-metrics.ts";
import { numberOf } from "../../sim/parameter-range.ts";
import { Run } from "../../sim/run.ts";
import { parseActions, parseScript } from "../../sim/script.ts";
import { Attempt } from "../../sdk/teaching/attempt.ts";
import { matchesClaim } from "../../sdk/teaching/claims.ts";
import { formatEvent } from "../../sdk/view/run-text.ts";
import { formatDuration } from "../../sim/time.ts";
import { detourScene, mainScene } from "../../sdk/teaching/role-play.ts";
import {
  FIGURES,
  type Beat,
  type LessonScene,
  type RolePlay,
  type SceneLesson,
  type SceneRun,
  type Task,
} from "../../sdk/teaching/scenes.ts";
import { findStopTimes, splitIntoSegments, type StopEvent } from "../../sdk/teaching/stops.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { expectLabels, unflaggedBetween, unflaggedViolations } from "./flags.ts";
import { scenarioNamedIn } from "./load-scenario.ts";

/** The maximum number of characters in a caption. A longer caption doesn't fit on two lines under the canvas. */
const MAX_CAPTION_LENGTH = 110;
/** How long to play a script that has no `until` line, in simulated µs. */
const TIMEOUT = 60 * SECOND;
const ADD_FLAG = "add `flag ID`, or `flag none` if the violation is beside the point";

/** Reads and parses the `lesson.md` of the lesson with this ID. */
export function lessonOf(id: string): SceneLesson {
  const file = new URL(`../${id}/lesson.md`, import.meta.url);
  return readLessonFile(fileURLToPath(file));
}

/** Returns the events that a run has had so far, in the form that `findStopTimes` searches. */
export function eventsOf(run: Run<LessonScenario>): readonly StopEvent[] {
  const { renderers, nodes } = run.scenario;
  return run.events(1, run.world.lastEvent).map((event) => {
    const { time, type, node, peer, message } = event;
    const sender = nodes.find(({ id }) => id === node)?.kind ?? "";
    return {
      time,
      type,
      node,
      peer,
      message,
      label: event.type === "send" ? renderers[sender]!.message(event.data.message).label : "",
      ...(event.type === "stateName" ? { stateName: event.data } : {}),
    };
  });
}

/** Returns the pseudocode tags of all the events in a run. */
function tagsOf(run: Run<LessonScenario>): readonly string[] {
  return run.events(1, run.world.lastEvent).flatMap((event) => {
    if (event.type === "send") return `send ${event.data.message.type}`;
    if (event.type === "deliver") return `receive ${event.data.message.type}`;
    return event.type === "log" ? `log ${event.data.name}` : [];
  });
}

function scriptsOf({ script, beside }: SceneRun): readonly string[] {
  return beside ? [script, beside.script] : [script];
}

/** Plays a script to its end. `parameters` replace the script's initial values. */
async function play(
  script: string,
  parameters: Readonly<Record<string, string>> = {},
): Promise<Run<LessonScenario>> {
  const scenario = await scenarioNamedIn(script);
  const parsed = parseScript(script, scriptSchemaOf(scenario));
  const run = new Run(scenario, { ...parsed, parameters: { ...parsed.parameters, ...parameters } });
  run.seek(run.script.until ?? TIMEOUT);
  return run;
}

export function testScenes(scenario: LessonScenario): void {
  const lesson = lessonOf(scenario.id);

  test("the lesson has at least three practice questions with answers", () => {
    expect(lesson.exam.length).toBeGreaterThanOrEqual(3);
    for (const { answer } of lesson.exam) expect(answer).not.toBe("");
  });

  test("every practice question says which scene teaches it", () => {
    expect(lesson.exam.filter(({ scene }) => scene === undefined)).toEqual([]);
  });

  test("always picking the shortest answer, or the longest, doesn't pass the questions", () => {
    const questions = lesson.scenes.flatMap(({ parts }) =>
      parts.filter((part) => part.type === "question"),
    );
    for (const sign of [1, -1]) {
      const guessed = questions.filter(({ answers }) => {
        const { length } = answers.find(({ right }) => right)!.text;
        return answers.every(({ right, text }) => right || sign * (text.length - length) > 0);
      });
      expect(guessed.length, guessed.map(({ ask }) => ask).join("\n")).toBeLessThanOrEqual(
        Math.max(2, 0.6 * questions.length),
      );
    }
  });

  test("no metric's figure is hidden by a built-in figure with the same name", () => {
    const builtIn: readonly string[] = FIGURES;
    const drawn = scenario.metrics.flatMap((metric) => (metric.figure ? [metric.id] : []));
    expect(drawn.filter((id) => builtIn.includes(id))).toEqual([]);
  });

  testCardAndChild(lesson);
  testPseudocode(scenario, lesson);

  describe.each(lesson.scenes.map((scene) => [scene.title, scene] as const))("%s", (_, scene) => {
    const { stage, rings, turn, figures, shows } = scene;

    // The tests that only read a run share it.
    const played = new Map<string, Promise<Run<LessonScenario>>>();
    const playOnce = (script: string) => {
      if (!played.has(script)) played.set(script, play(script));
      return played.get(script)!;
    };
    afterAll(() => played.clear());

    const runs = splitIntoSegments(scene).map((stretch) => [stretch.first + 1, stretch] as const);
    test.each(runs)(
      "from part %i on, every beat ends, highlights only existing nodes, and has a caption",
      async (_first, stretch) => {
        const { script, opens, parts } = stretch;
        const run = await playOnce(script);
        const stops = findStopTimes(stretch, eventsOf(run)).flat();
        expect(stops).toEqual(stops.toSorted((a, b) => a - b));
        expect(stops.at(-1) ?? opens).toBeLessThanOrEqual(run.time);
        const nodes = run.scenario.nodes.map(({ id }) => id);
        const cast = (stage ?? run.scenario.nodes).map(({ id }) => id);
        expect(nodes).toEqual(expect.arrayContaining([...cast]));
        if (rings !== "all") expect(cast).toEqual(expect.arrayContaining([...rings]));
        const metrics = run.scenario.metrics.flatMap((metric, i) => [
          ...(metric.figure ? [metric.id] : []),
          ...(metric.plots?.(run.world.metrics[i], run.world) ?? []).map(({ id }) => id),
        ]);
        const drawn = run.scenario.metrics.flatMap((metric) => (metric.figure ? [metric.id] : []));
        for (const part of parts) {
          if (part.type === "question") continue;
          expect(part.caption.length, part.caption).toBeLessThanOrEqual(MAX_CAPTION_LENGTH);
          expect(part.caption).toMatch(/[.?!”]$/);
          const { nodes: highlighted = [], ways = [] } = part.light ?? {};
          expect(cast).toEqual(
            expect.arrayContaining([...highlighted, ...ways.flatMap((way) => way.split(">"))]),
          );
          const { board = scene.board, flags = scene.flags ?? [] } = part;
          if (board) expect([...FIGURES, ...drawn]).toContain(board.figure);
          expectLabels(run.scenario, flags);
          const shown = (part.shows === undefined ? shows : part.shows) ?? [];
          // Plots exist only for the main run, so two runs would both show the top one's.
          if (stretch.beside)
            expect([...FIGURES, ...drawn], "two runs can't show a plot").toEqual(
              expect.arrayContaining([shown].flat()),
            );
          expect([...FIGURES, ...metrics]).toEqual(
            expect.arrayContaining([...(part.figures ?? figures)].concat(shown)),
          );
        }
      },
    );

    test.each(runs)(
      "from part %i on, a run that ends with a violated invariant flags it",
      async (_first, segment) => {
        const both = await Promise.all(scriptsOf(segment).map(playOnce));
        const stops = findStopTimes(segment, eventsOf(both[0]!));
        const traces = both.map((run) => run.events(1, run.world.lastEvent));
        expect(
          unflaggedViolations(scene, segment, stops, traces),
          "add `flag ID` to a beat, or `flag none` to the last beat if the violation is beside the point",
        ).toEqual([]);
      },
    );

    test.each(runs)(
      "from part %i on, every picture in a close-up exists",
      async (_first, segment) => {
        const stops = findStopTimes(segment, eventsOf(await playOnce(segment.script))).flat();
        for (const script of scriptsOf(segment)) {
          const run = await playOnce(script);
          const end = run.time;
          for (const time of [...stops, end]) {
            run.seek(time);
            const figures = JSON.stringify(readFigures(run.scenario, run.world));
            for (const [, name] of figures.matchAll(/"emblem":"(.*?)"/g))
              expect(existsSync(`public/emblems/${name}.svg`), name).toBe(true);
          }
        }
      },
    );

    test.each(runs.filter(([, { beside }]) => beside))(
      "from part %i on, both runs have something to report for every result",
      async (_first, segment) => {
        for (const run of await Promise.all(scriptsOf(segment).map(playOnce))) {
          const nodes = run.scenario.nodes.map(({ id }) => id);
          expect(nodes).toEqual(expect.arrayContaining((stage ?? []).map(({ id }) => id)));
          const returns = run
            .events(1, run.world.lastEvent)
            .flatMap((event) =>
              event.type === "return" && event.time >= segment.opens ? [event] : [],
            );
          for (const { type, of } of segment.beside!.results) {
            if (type === "metric")
              expect(readMetricValues(run.scenario, run.world).map(({ id }) => id)).toContain(of);
            else if (type === "count")
              expect(
                returns.map(({ data }) => data.operation.f).filter((f) => f.startsWith(of)),
              ).not.toEqual([]);
            else expect(returns.map(({ node }) => node)).toContain(of);
          }
        }
      },
    );

    const toy = scene.parts.findLast((part) => part.type === "beat");
    test.each(toy?.sliders ?? [])(
      "the toy's slider $parameter changes what happens",
      async (slider) => {
        const [top, bottom] = scriptsOf(toy!.run!);
        const script = slider.runs === "bottom" ? bottom! : top!;
        const { parameters } = (await play(script)).scenario;
        const range = parameters.find(({ id }) => id === slider.parameter)?.range;
        expect(range, `“${slider.parameter}” must be a parameter with a range`).toBeDefined();
        const { min, max } = slider.limits ?? range!;
        const ends = [range!.min, min, max, range!.max].map(numberOf);
        expect(ends, "the limits must be in the range").toEqual(ends.toSorted((a, b) => a - b));
        const [low, high] = await Promise.all(
          [min, max].map((value) => play(script, { [slider.parameter]: value })),
        );
        expect(eventsOf(low!)).not.toEqual(eventsOf(high!));
      },
    );

    if (scene.rolePlay) testRolePlay(scene.rolePlay);

    // The remaining tests apply only to scenes with an exercise.
    if (turn === null) return;
    const attempt = async (task: Task, lines: readonly string[]) => {
      const run = await play(task.script);
      const attempted = new Attempt(run, { type: "task", task });
      const actions = lines.flatMap((line) => parseActions(line, scriptSchemaOf(run.scenario), 0));
      for (const action of actions) {
        run.seek(action.at);
        run.intervene(action);
      }
      // The page stops at `after-win`, so a `reject` hint that matches any later can't cancel the success.
      const step = task.afterWin === undefined ? Infinity : Math.max(task.afterWin, 20_000);
      while (run.time < task.ends) {
        const { met } = attempted.status();
        const stop = Math.min(task.ends, (met?.at ?? Infinity) + (task.afterWin ?? Infinity));
        if (run.time >= stop) break;
        run.seek(Math.min(stop, run.time + step));
      }
      const flags = turn.flags ?? scene.flags;
      expectLabels(run.scenario, flags);
      expect(unflaggedBetween(run, [turn.opens, run.time], flags), ADD_FLAG).toEqual([]);
      return attempted.status();
    };
    test("the exercise offers the tools that its solution needs", async () => {
      const played = (await play(turn.script)).scenario;
      const steps = parseActions(turn.solution.join("\n"), scriptSchemaOf(played), 0);
      // An exercise offers a parameter's listed values, not its whole range.
      const isListed = (parameter: string, wanted: string): boolean =>
        played.parameters.some(
          ({ id, values }) => id === parameter && values.some(({ value }) => value === wanted),
        );
      const isOffered = (what: Intervention): boolean =>
        turn.tools.some((tool) => {
          if (what.type === "set")
            return tool === `set ${what.parameter}` && isListed(what.parameter, what.value);
          if (what.type === "rule") return tool === `rule ${what.rule}`;
          if (what.type === "client")
            return tool === "client" || tool === `client ${what.operation.f}`;
          return tool.split(" ")[0] === what.type;
        });
      expect(steps.filter(({ what }) => !isOffered(what))).toEqual([]);
    });
    test("the exercise says what is about to happen, and shows only what its run has", async () => {
      const told = [turn, lesson.child!.scenes[lesson.scenes.indexOf(scene)]!.turn];
      for (const one of told)
        expect(one?.watch, `add a **Watch:** line to “${one?.title}”`).not.toBeNull();
      const { metrics, nodes } = (await play(turn.script)).scenario;
      expect(nodes.map(({ id }) => id)).toEqual(
        expect.arrayContaining((turn.stage ?? []).map(({ id }) => id)),
      );
      const drawn = metrics.flatMap((metric) => (metric.figure ? [metric.id] : []));
      if (turn.board) expect([...FIGURES, ...drawn]).toContain(turn.board.figure);
      // Only the named timers are offered, so the solution's must be among them.
      const fired = turn.solution.flatMap(
        (line) => /^at \S+ fire \S+ (\S+)$/.exec(line)?.[1] ?? [],
      );
      for (const one of turn.tools.includes("fire") ? told : [])
        if (one)
          expect(one.timers.map(({ timer }) => timer)).toEqual(expect.arrayContaining(fired));
    });
    test("if the exercise is untimed, it has no hint that only a late move gets", () => {
      const isAtStart = (move: string): boolean => numberOf(move.split(" ")[1]) === turn.opens;
      // A `reject` hint also guards submissions, whose scripts can have late moves.
      const tries = turn.hints.flatMap((hint) => (hint.type === "reject" ? [] : hint.tries));
      expect(tries.filter((moves) => turn.isUntimed && !moves.every(isAtStart))).toEqual([]);
    });
    for (const id of turn.offLimits ?? [])
      test(`a move on ${id}, which is off limits, is rejected immediately`, async () => {
        const { rejected } = await attempt({ ...turn, ends: turn.opens + 1 }, [
          `at ${turn.opens / 1000}ms ${turn.tools[0]} ${id}`,
        ]);
        expect(rejected).toBeTruthy();
      });
    test("the exercise offers no setting that its run would reject", async () => {
      const run = await play(turn.script);
      const { settings } = run.world;
      const rejected = run.scenario.parameters
        .filter(({ id }) => turn.tools.includes(`set ${id}`))
        .flatMap(({ id, values }) => {
          const only = turn.choices?.find(({ parameter }) => parameter === id)?.values;
          return (only ?? values.map(({ value }) => value))
            .filter((value) =>
              run.scenario.validateSettings?.({
                ...settings,
                parameters: { ...settings.parameters, [id]: value },
              }),
            )
            .map((value) => `${id} ${value}`);
        });
      expect(rejected, "list the valid values, as in `choices r 1 2 3`").toEqual([]);
    });
    test("each of the exercise's choices is a listed value, because the page shows no others", async () => {
      const { parameters } = (await play(turn.script)).scenario;
      for (const { parameter, values } of turn.choices ?? []) {
        const listed = parameters.find(({ id }) => id === parameter)?.values;
        expect(
          listed?.map(({ value }) => value),
          parameter,
        ).toEqual(expect.arrayContaining([...values]));
      }
    });
    test("the solution solves the exercise, and doing nothing doesn't", async () => {
      expect(await attempt(turn, turn.solution), turn.title).toMatchObject({
        unfit: null,
        forbidden: null,
        met: { actions: turn.solution.length },
      });
      expect(await attempt(turn, []), turn.title).toMatchObject({ met: null });
    });
    test.each(turn.forecast ?? [])("the forecast is right about “$text”", async (prediction) => {
      const run = await play(turn.script);
      run.seek(turn.ends);
      const times = run
        .events(1, run.world.lastEvent)
        .filter((event) =>
          matchesClaim(formatEvent(event, run.scenario), prediction.event.events[0]!),
        )
        .map(({ time }) => time);
      const isOnTime = times.some((time) => Math.abs(time - prediction.at) < 1_000);
      expect(isOnTime, `it happens at: ${times.map(formatDuration).join(", ")}`).toBe(true);
    });
    test("every reject hint has a wrong attempt, such as `try at 1s crash c1`", () => {
      const untested = turn.hints.filter(({ type, tries }) => type === "reject" && !tries.length);
      expect(untested.map(({ text }) => text)).toEqual([]);
    });
    const wrongAttempts = turn.hints.flatMap(({ tries }, hint) =>
      tries.map((lines) => [lines.join("; "), hint + 1, lines] as const),
    );
    test.each(wrongAttempts)("“%s” fails and gets hint %i", async (_text, number, lines) => {
      const status = await attempt(turn, lines);
      expect(status).toMatchObject({ forbidden: null, met: null, hint: number - 1 });
    });
  });
}

function testRolePlay(rolePlay: RolePlay): void {
  const { decisions, you } = rolePlay;
  /** Plays a scene's beat, and returns the events that happen during it, as text. */
  const eventsIn = async (scene: LessonScene, beat: number): Promise<string[]> => {
    const segment = splitIntoSegments(scene).findLast(({ first }) => first <= beat)!;
    const run = await play(segment.script);
    const stops = findStopTimes(segment, eventsOf(run));
    const times = [segment.opens, ...stops.flat(), run.time];
    expect(times, "time only moves forward").toEqual(times.toSorted((a, b) => a - b));
    const { nodes, metrics } = run.scenario;
    const { light, board = scene.board, flags = scene.flags } = scene.parts[beat] as Beat;
    const named = [you, ...(light?.nodes ?? []), ...(scene.stage ?? []).map(({ id }) => id)];
    expect(nodes.map(({ id }) => id)).toEqual(expect.arrayContaining(named));
    if (board) expect([...FIGURES, ...metrics.map(({ id }) => id)]).toContain(board.figure);
    const own = beat - segment.first;
    const from = stops.slice(0, own).flat().at(-1) ?? segment.opens;
    const to = stops[own]!.at(-1)!;
    expectLabels(run.scenario, flags);
    expect(unflaggedBetween(run, [from, to], flags), ADD_FLAG).toEqual([]);
    return run
      .events(1, run.world.lastEvent)
      .filter(({ time }) => time > from && time <= to)
      .map((event) => formatEvent(event, run.scenario));
  };
  const outcomes = decisions.flatMap(({ choices }, i) =>
    choices.flatMap((choice) => (choice.event ? { ...choice, number: i + 1 } : [])),
  );
  test.each(outcomes)("in decision $number, the run really does $text", async (choice) => {
    const events = await (choice.right
      ? eventsIn(mainScene(rolePlay), 2 * choice.number - 1)
      : eventsIn(detourScene(rolePlay, choice)!, 0));
    const isFound = events.some((event) => matchesClaim(event, choice.event!));
    expect(isFound, `the outcome has only:\n${events.join("\n")}`).toBe(true);
  });
}

function testCardAndChild(lesson: SceneLesson): void {
  const { opening } = lesson;
  const child = lesson.child!;
  test("the opening card names only nodes that the first scene shows", async () => {
    const { stage, script } = lesson.scenes[0]!;
    const shown = (stage ?? (await play(script)).scenario.nodes).map(({ id }) => id);
    const named = [...opening.cast, ...child.opening.cast].flatMap(({ nodes }) => nodes);
    expect(named.filter((id) => !shown.includes(id))).toEqual([]);
  });
  test("the child's story has a question and an exercise", () => {
    const parts = child.scenes.flatMap((scene) => scene.parts);
    expect(
      parts.some(({ type, skipped }) => type === "question" && !skipped),
      "write the child's version of a `### ?` question",
    ).toBe(true);
    expect(
      child.scenes.some(({ turn }) => turn !== null),
      "write the child's version of a `### Your turn:` exercise",
    ).toBe(true);
  });
  test("the child's captions fit under the canvas and end with punctuation", () => {
    for (const part of child.scenes.flatMap(({ parts }) => parts)) {
      if (part.type !== "beat" || part.skipped) continue;
      expect(part.caption.length, part.caption).toBeLessThanOrEqual(MAX_CAPTION_LENGTH);
      expect(part.caption).toMatch(/[.?!”]$/);
    }
  });
}

function testPseudocode(scenario: LessonScenario, lesson: SceneLesson): void {
  const { pseudocode } = lesson;
  if (!pseudocode) return;
  test("every tag in the pseudocode occurs in one of the lesson's runs", async () => {
    const scripts = lesson.scenes.flatMap(splitIntoSegments).flatMap(scriptsOf);
    const occurring = new Set<string>();
    let unknown = pseudocode.flatMap(({ tags }) => tags);
    for (const script of new Set(scripts)) {
      const run = await play(script);
      if (run.scenario.id === scenario.id) for (const tag of tagsOf(run)) occurring.add(tag);
      unknown = unknown.filter((tag) => !occurring.has(tag));
      if (unknown.length === 0) break;
    }
    expect(unknown, `the runs have: ${[...occurring].toSorted().join(", ")}`).toEqual([]);
  });
}
