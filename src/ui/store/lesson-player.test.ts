import { beforeEach, expect, test, vi } from "vitest";
import type { Beat, LessonScene, SceneLesson } from "../../lessons/catalog/lesson-scenes.ts";
import type { Frame } from "../../worker/messages/frame.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import type { Numbered, Reply, Request } from "../../worker/messages/index.ts";
import { linkBackToLesson } from "./routes.ts";
import type { Lab } from "./lab.ts";
import type { WorkerLike } from "./port.ts";
import { getLessonPlayer } from "./lesson-player.ts";
import { progress } from "./progress.ts";
import { starsOf } from "./stars.ts";
import { bareLab } from "./testing/bare-lab.ts";

const S = 1_000_000;
const OWN = "scenario split-brain\nseed 1\n";
const OTHER = "scenario primary-backup\nseed 2\n";

const beat = (caption: string, to: number, run: Beat["run"] = null): Beat => ({
  type: "beat",
  caption,
  watch: "Look.",
  run,
  moves: [{ to: { at: to }, pace: null }],
  light: null,
  figures: null,
  texts: {},
});
const scene = (title: string, parts: LessonScene["parts"]): LessonScene => ({
  title,
  script: OWN,
  opens: S,
  pace: 0.1,
  stage: null,
  rings: [],
  figures: [],
  shows: null,
  parts,
  turn: null,
});
const turn: LessonScene["turn"] = {
  ...{ title: "Cut it", task: "", done: "", script: OWN, tools: ["cut"], goals: [], where: [] },
  ...{ never: [], until: null, ends: 12 * S, acts: 3 * S, pace: null, solution: [] },
  ...{ watch: null, timers: [] },
  ...{ opens: 0, hints: [] },
};
const lesson: SceneLesson = {
  title: "Split brain",
  question: "",
  opening: { caption: "", minutes: 1, problem: "", cast: [], knowFirst: "" },
  scenes: [
    scene("Two runs", [
      beat("With it.", 2 * S),
      beat("Without it.", 3 * S, { script: OTHER, opens: 1.5 * S }),
      {
        type: "question",
        ask: "?",
        text: "",
        answers: [false, true].map((right) => ({ text: String(right), reply: "", right })),
      },
      beat("And on.", 4 * S),
    ]),
    { ...scene("One run", [beat("Again with it.", 2 * S)]), turn },
    {
      ...scene("A toy", [
        {
          ...beat("Try it.", 2 * S, { script: OWN, opens: S }),
          sliders: [{ parameter: "delay", runs: "both" }],
        },
      ]),
      turn,
    },
  ],
  remember: "",
  exam: [],
  lecture: null,
  playList: [],
};

vi.mock("../../lessons/catalog/lesson-scenes.ts", () => ({
  scenesLoader: (id: string) => (id === "split-brain" ? () => Promise.resolve(lesson) : null),
}));

/** A fake worker that tracks only the open script and the playhead. */
class FakeWorker implements WorkerLike {
  onmessage: WorkerLike["onmessage"] = null;
  onerror: WorkerLike["onerror"] = null;
  onmessageerror: WorkerLike["onmessageerror"] = null;
  readonly lab: Lab;
  /** The parameters of each run that was opened with changes. */
  readonly changed: unknown[] = [];
  /** The notice that comes with each opened run. */
  notice: string | null = null;
  #script = "";
  #time = 0;

  constructor() {
    this.lab = bareLab(this);
  }

  /** The open script and the playhead's time, in simulated seconds. */
  get position(): readonly [string, number] {
    return [this.#script, this.#time / S];
  }

  postMessage(message: unknown): void {
    const request = message as Numbered<Request>;
    if (request.type === "seek") this.#time = request.to;
    if (request.type === "open") {
      if (request.changes?.parameters) this.changed.push(request.changes.parameters);
      this.#script = request.script;
      this.#time = request.at ?? 0;
    }
    const frame = { time: this.#time, nodes: [], packets: [], landed: [], undo: {} };
    const scenario = /scenario (\S+)/.exec(this.#script)?.[1];
    const reply = {
      type: request.type === "open" ? "opened" : "frame",
      frame: frame as unknown as Frame,
      manifest: { scenario, nodes: [], pace: 1 } as unknown as Manifest,
      script: this.#script,
      until: null,
      notice: this.notice,
      request: request.request,
    } as unknown as Numbered<Reply>;
    queueMicrotask(() => this.onmessage?.({ data: reply } as MessageEvent));
  }

  terminate(): void {}
}

let worker: FakeWorker;

async function enter(at: string | null): Promise<void> {
  await worker.lab.loader.open({
    address: at === null ? "#/split-brain" : `#/split-brain?scene=${at}`,
  });
  await getLessonPlayer(worker.lab).enter("split-brain", at);
}

beforeEach(() => {
  worker = new FakeWorker();
});

test("opens a beat's own run when moving forward, moving back, or replaying", async () => {
  await enter(null);
  const player = getLessonPlayer(worker.lab);
  expect(worker.position).toEqual([OWN, 1]);
  await player.next();
  expect(worker.position).toEqual([OWN, 2]);
  await player.next();
  expect(worker.position).toEqual([OTHER, 3]);
  await player.back();
  expect(worker.position).toEqual([OWN, 2]);
  await player.next();
  await player.again();
  expect(worker.position).toEqual([OTHER, 3]);
  await player.goTo(1);
  expect(worker.position).toEqual([OWN, 2]);
  await player.back();
  expect(worker.position).toEqual([OTHER, 4]);
});

test("a lesson that finishes downloading after the learner has left doesn't replace the open run", async () => {
  const { lab } = worker;
  await lab.loader.open({ address: "#/split-brain" });
  await Promise.all([
    getLessonPlayer(lab).enter("split-brain", null),
    lab.loader.open({ address: "#/gossip/lab" }),
  ]);
  expect(worker.position[0]).toContain("scenario gossip");
});

test("the URL isn't overwritten between a press of the Back button and the router's report of it", async () => {
  let shown = "#split-brain";
  const lab = bareLab(
    new FakeWorker(),
    (hash) => (shown = hash),
    () => shown,
  );
  await lab.loader.open({ address: shown });
  lab.loader.replaceAddress("#/split-brain?scene=1.2");
  expect(shown).toBe("#/split-brain?scene=1.2");
  shown = "#/gossip/lab";
  lab.loader.replaceAddress("#/split-brain?scene=1.3");
  expect(shown).toBe("#/gossip/lab");
});

test("leaving an exercise changes the link at once, even if the worker is busy", async () => {
  await enter("2.exercise");
  const player = getLessonPlayer(worker.lab);
  expect(player.link("class")).toBe("#/split-brain?scene=2.exercise");
  const leaving = player.restore();
  expect(player.link("class")).toBe("#/split-brain?scene=2.1");
  await leaving;
});

test("an exercise that is still opening doesn't start after the learner has moved on", async () => {
  await enter("2.1");
  const player = getLessonPlayer(worker.lab);
  await Promise.all([player.goToExercise(1), player.goTo(1)]);
  expect(player.state.getState().exercise).toBeNull();
  const follow = vi.spyOn(worker.lab.attempts, "follow");
  await Promise.all([player.startTurn(), player.goTo(0)]);
  expect(follow).not.toHaveBeenCalled();
});

test("leaving a scene closes the inspector", async () => {
  await enter("1.1");
  const { page } = worker.lab;
  page.setState({ selected: { type: "node", id: "n1" } });
  await getLessonPlayer(worker.lab).back();
  expect(page.getState().selected).toBeNull();
});

test("a link to a beat opens that beat's run", async () => {
  await enter("1.2");
  expect(worker.position).toEqual([OTHER, 3]);
  await enter("1.3");
  expect(worker.position).toEqual([OTHER, 4]);
  await enter("1.1");
  expect(worker.position).toEqual([OWN, 2]);
});

test("returning from another lesson's lab leads to the beat that the user left", async () => {
  const { lab } = worker;
  const page = () => lab.page.getState();
  await enter("1.2");
  expect(page().lesson).toBe("split-brain");
  await lab.loader.open({ lab: true });
  expect(page().lesson).toBe("primary-backup");
  expect(lab.loader.address).toBe("#/primary-backup/lab");
  await lab.playbackControls.seek(9 * S);
  expect(linkBackToLesson(page().lesson, page().left)).toBe("#/split-brain?scene=1.2");
  await enter("1.2");
  expect(page().lesson).toBe("split-brain");
  expect(worker.position).toEqual([OTHER, 3]);
});

test("opening another lesson in the lab clears the link back to the scenes", async () => {
  const { lab } = worker;
  await enter("1.2");
  await lab.loader.open({ lab: true });
  await lab.loader.open({ lesson: "gossip" });
  const { lesson: open, left } = lab.page.getState();
  expect(linkBackToLesson(open, left)).toBeNull();
});

test("an exercise plays slowly while there is something to do, and then speeds up", async () => {
  const { lab } = worker;
  await enter("2.1");
  await getLessonPlayer(lab).startTurn();
  const speeds: number[] = [];
  for (const at of [2, 3.5, 4.5]) {
    await lab.playbackControls.seek(at * S);
    speeds.push(lab.page.getState().speed);
  }
  expect(speeds).toEqual([0.25, 0.25, 1]);
});

test("a dragged slider simulates its first value immediately, and then only its latest", async () => {
  await enter("3.1");
  const player = getLessonPlayer(worker.lab);
  await Promise.all(["1s", "2s", "3s"].map((value) => player.toy.setSlider("delay", value)));
  expect(worker.changed).toEqual([{ delay: "1s" }, { delay: "3s" }]);
  player.leave();
});

test("moving a slider goes from one ending to the next, without showing the run's beginning", async () => {
  await enter("3.1");
  const player = getLessonPlayer(worker.lab);
  const times = new Set<number>();
  const stopWatching = worker.lab.live.subscribe(({ time }) => times.add(time));
  await player.toy.setSlider("delay", "2s");
  stopWatching();
  expect([...times]).toEqual([2 * S]);
  player.leave();
});

test("jumping to the end of a step with another run doesn't show that run's beginning", async () => {
  await enter("2.1");
  const player = getLessonPlayer(worker.lab);
  const times = new Set<number>();
  const stopWatching = worker.lab.live.subscribe(({ time }) => times.add(time));
  await player.back();
  stopWatching();
  expect([...times]).toEqual([4 * S]);
  player.leave();
});

test.each(["a link", "its button"])(
  "a slider that is still being dragged doesn't cancel an exercise that %s opens",
  async (way) => {
    await enter("3.1");
    const player = getLessonPlayer(worker.lab);
    const opening = way === "a link" ? player.goToExercise(2) : player.startTurn();
    await Promise.all([opening, player.toy.setSlider("delay", "2s")]);
    expect(player.link("class")).toBe("#/split-brain?scene=3.exercise");
    player.leave();
  },
);

test("leaving a toy in the middle of a simulation doesn't leave it busy", async () => {
  await enter("3.1");
  const player = getLessonPlayer(worker.lab);
  const simulating = player.toy.setSlider("delay", "2s");
  player.leave();
  await simulating;
  expect(player.toy.isSimulating).toBe(false);
});

test.each(["waits", "presses Next"])(
  "a slider that is moved during the Watch line takes effect if the learner %s",
  async (action) => {
    await enter("2.1");
    worker.lab.page.setState({ reducedMotion: false });
    const player = getLessonPlayer(worker.lab);
    const arriving = player.goTo(2);
    await vi.waitUntil(() => player.state.getState().moving);
    await player.toy.setSlider("delay", "2s");
    player.toy.toggle();
    expect(player.state.getState()).toMatchObject({
      moving: true,
      toy: { values: { delay: "2s" } },
    });
    await (action === "waits" ? arriving : player.next());
    await vi.waitUntil(() => !player.toy.isSimulating);
    expect(worker.changed).toEqual([{ delay: "2s" }]);
    expect(player.state.getState()).toMatchObject({ settled: true, toy: { paused: true } });
    player.leave();
  },
);

test("a run that is interrupted by opening another doesn't report that it stopped early", async () => {
  const { lab } = worker;
  await enter("1.1");
  const notices = new Set<string | null>();
  lab.page.subscribe(({ notice }) => notices.add(notice));
  worker.notice = "Stopped at 1 s.";
  const interrupted = lab.loader.open({ script: OTHER, quiet: true });
  worker.notice = null;
  await Promise.all([interrupted, lab.loader.open({ script: OWN, quiet: true })]);
  expect([...notices]).toEqual([null]);

  worker.notice = "Stopped at 2 s.";
  await lab.loader.open({ script: OTHER, quiet: true });
  expect(lab.page.getState().notice).toBe("Stopped at 2 s.");
});

test.each([
  ["a right first answer", [1], true],
  ["a right second answer", [0, 1], false],
  ["a revealed answer", ["reveal"], false],
  ["a right answer after going back to a missed question", [0, "return", 1], false],
] as const)("only a right first answer earns a star: %s", async (_, moves, earned) => {
  progress.reset();
  const player = getLessonPlayer(worker.lab);
  await enter("1.2q");
  for (const move of moves) {
    if (move === "reveal") player.reveal();
    else if (move === "return") await player.restore();
    else player.choose(move);
  }
  expect(starsOf("split-brain", lesson, progress.list.getState())).toEqual([
    { what: "prediction", scene: 0, earned },
    { what: "turn", scene: 1, earned: false },
    { what: "turn", scene: 2, earned: false },
  ]);
});

test("a slow second run doesn't show its ending early, and a beat waits for it", async () => {
  const second = new FakeWorker();
  const answer = second.postMessage.bind(second);
  second.postMessage = (message) => void setTimeout(() => answer(message));
  worker.lab.makeWorker = () => second;
  await enter(null);
  const player = getLessonPlayer(worker.lab);
  const beside = { script: OTHER, titles: [], results: [] };
  const pair = { ...scene("A pair", [beat("Early.", 5 * S), beat("Late.", 30 * S)]), beside };
  const panelTime = (): number => player.state.getState().second!.run.shown.getState().time / S;
  const shown: number[] = [];
  worker.lab.page.subscribe(({ staged }, before) => {
    if (staged && !before.staged) shown.push(second.position[1], panelTime());
  });
  await player.show({ ...lesson, scenes: [pair] }, { scene: 0, part: 0 });
  expect(shown).toEqual([1, 1]);
  expect(second.position).toEqual([OTHER, 5]);
  expect(panelTime()).toBe(5);
});

test("a lesson is complete without its optional scene, but not without another", async () => {
  const [first, second, third] = lesson.scenes;
  await enter(null);
  const player = getLessonPlayer(worker.lab);
  const scenes = [first!, { ...second!, isOptional: true as const }, third!];
  await player.show({ ...lesson, scenes }, { scene: 0, part: 3 });
  vi.spyOn(progress, "of").mockReturnValue([]);
  const completed: unknown[] = [];
  player.on("complete", (event) => completed.push((event as { what: string }).what));
  await player.next();
  expect(completed).toEqual(["scene"]);
  await player.goTo(2);
  await player.next();
  expect(completed).toEqual(["scene", "scene", "lesson"]);
  vi.restoreAllMocks();
});
