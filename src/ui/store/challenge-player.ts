/**
 * Plays a lesson's final challenge: it previews the learner's plan, runs it through the unlocked rounds, unlocks the next
 * one, and scores a plan that passes them all.
 */
import { createStore, type StoreApi } from "zustand/vanilla";
import { finalChallengeLoader } from "../../lessons/catalog/final-challenges.ts";
import type { Beat, LessonScene } from "../../lessons/catalog/lesson-scenes.ts";
import {
  medalOf,
  moveTimeOf,
  optionsOf,
  roundScript,
  scoreOf,
  type FinalChallenge,
  type Plan,
  type Round,
  type RoundResult,
} from "../../worker/messages/plan.ts";
import type { BeatPlayer } from "./beat-player.ts";
import { clearedRoundsEntry, startingPoint, type StartingPoint } from "./cleared-rounds.ts";
import { wait, type LessonSession } from "./lesson-session.ts";
import { loadReporting, repeatReporting } from "./lost-files.ts";
import { progress } from "./progress.ts";
import { formatRejection } from "./rejection.ts";

/** The pause between a passed round and the next one, in wall ms. */
const ROUND_REST = { played: 900, skipped: 350 };
/** A round that was cleared before plays this many times faster, unless it's the one on the stage. */
const REPEAT_SPEED = 3;

/** A plan that has been run. */
export interface Attempt {
  readonly plan: Plan;
  /** How many rounds it passed. */
  readonly passed: number;
  /** Its score, or null unless it passed every round. */
  readonly score: number | null;
  /** The index of the hint that it got in the round that it failed, if any. */
  readonly hint: number | null;
}

export interface ChallengeState {
  readonly plan: Plan;
  /** The index of the round on the stage. */
  readonly round: number;
  /** How many rounds are open. A plan runs through only these. */
  readonly unlocked: number;
  /** The most rounds that any plan has passed. Once it reaches `unlocked`, the next round can be opened. */
  readonly cleared: number;
  readonly phase: "planning" | "running" | "finished";
  /** The results of the current plan's rounds so far, including the round that is playing. */
  readonly results: readonly RoundResult[];
  /** How many of those rounds have finished playing. */
  readonly played: number;
  /** The plans run since the last round was unlocked, oldest first. Running a plan again moves it to the end. */
  readonly attempts: readonly Attempt[];
}

/** Returns whether the plan that just ran has passed the unlocked rounds, and another round is waiting. */
export function hasClearedRound({ phase, results, attempts }: ChallengeState): boolean {
  return phase === "finished" && results.at(-1)!.passed && attempts.at(-1)!.score === null;
}

export class ChallengePlayer {
  readonly state: StoreApi<ChallengeState>;
  /** Whether the remaining rounds of this attempt jump straight to their results. */
  #skips = false;
  /** How many rounds the learner's progress unlocked when this player last read or saved it. */
  #savedRounds: number;

  /** Loads a lesson's final challenge. Returns null if the lesson has none. */
  static async load(lesson: string, session: LessonSession, beats: BeatPlayer) {
    const load = finalChallengeLoader(lesson);
    if (!load) return null;
    const challenge = await loadReporting(session.lab.page, "Couldn’t load the challenge.", load);
    return new ChallengePlayer(lesson, challenge, session, beats);
  }

  private constructor(
    readonly lesson: string,
    readonly challenge: FinalChallenge,
    private readonly session: LessonSession,
    private readonly beats: BeatPlayer,
  ) {
    const start = this.#startingPoint();
    this.#savedRounds = start.unlocked;
    this.state = createStore<ChallengeState>(() => ({
      ...start,
      phase: "planning",
      results: [],
      played: 0,
      attempts: [],
    }));
  }

  /** Whether a reset or an import has changed how many rounds the learner's progress unlocks. */
  get isOutdated(): boolean {
    return this.#savedRounds !== this.#startingPoint().unlocked;
  }

  /** Whether any round can flag a violation on the stage. */
  get flagsViolations(): boolean {
    return this.challenge.rounds.some(({ setting }) => setting.flags?.length);
  }

  /** Changes one answer of the plan, which ends any attempt in progress. The stage shows a timed move's moment. */
  choose(question: number, option: number): Promise<void> {
    const { plan, round } = this.state.getState();
    const { isTimed, options } = this.challenge.questions[question]!;
    const at = isTimed ? moveTimeOf(options[option]!) : null;
    return this.preview(round, plan.with(question, option), at);
  }

  /**
   * Shows a round with a plan, and waits for the learner to run it.
   * @param at The moment to show, in simulated µs. The round's beginning is shown if it's null or outside the round.
   */
  async preview(
    round: number,
    plan = this.state.getState().plan,
    at: number | null = null,
  ): Promise<void> {
    const isCurrent = this.#begin();
    this.state.setState({ plan, round, phase: "planning", results: [], played: 0 });
    await this.#stage(round, isCurrent, at);
    if (isCurrent()) this.session.state.setState({ settled: true });
  }

  /** Opens the first `count` rounds and their questions, and starts planning with the first round that is new. */
  unlock(count: number): Promise<void> {
    const { unlocked } = this.state.getState();
    this.state.setState({ unlocked: count, attempts: [], phase: "planning" });
    return this.preview(unlocked);
  }

  /**
   * Shows how a round ended, if the finished plan played it. Otherwise, returns to planning with that round, and unlocks
   * it if necessary.
   */
  async show(round: number): Promise<void> {
    const { phase, results, unlocked } = this.state.getState();
    if (round >= unlocked) return this.unlock(round + 1);
    const result = results[round];
    if (phase !== "finished" || !result) return this.preview(round);
    const isCurrent = this.#begin();
    await this.#stage(round, isCurrent);
    if (isCurrent()) await this.session.lab.playbackControls.seek(result.stops);
    if (isCurrent()) this.session.state.setState({ settled: true });
  }

  /** Moves on to the next phase: it runs the plan, skips to the result, opens the next round, or returns to planning. */
  async next(): Promise<void> {
    const { phase, round, unlocked } = this.state.getState();
    if (phase === "planning") return this.run();
    if (hasClearedRound(this.state.getState())) return this.unlock(unlocked + 1);
    if (phase === "finished") return this.preview(round);
    this.#skips = true;
    this.session.lab.playbackControls.pause();
  }

  /** Runs the plan from the first round until it fails one or passes all of the unlocked ones. */
  async run(): Promise<void> {
    const isCurrent = this.#begin();
    const { plan, unlocked, round: shown } = this.state.getState();
    const { page, queries } = this.session.lab;
    this.#skips = page.getState().reducedMotion;
    this.state.setState({ phase: "running", results: [], played: 0 });
    const results: RoundResult[] = [];
    for (const [index, round] of this.challenge.rounds.slice(0, unlocked).entries()) {
      const grade = () => queries.gradeRound(round, optionsOf(this.challenge, plan));
      const result = await repeatReporting(page, grade, isCurrent);
      if (!isCurrent()) return;
      if ("why" in result) {
        await this.preview(index);
        return page.setState({ notice: formatRejection(result) });
      }
      results.push(result);
      const speed = !result.passed || index === shown ? 1 : this.#speedOfPassed(index);
      if (speed !== null) await this.#play(index, [...results], speed, isCurrent);
      if (!isCurrent()) return;
      this.state.setState({ results: [...results], played: results.length });
      if (!result.passed || results.length === unlocked) break;
      await wait(this.#skips || speed === null ? ROUND_REST.skipped : ROUND_REST.played);
      if (!isCurrent()) return;
    }
    this.#finish(plan, results);
  }

  /** Returns how fast to play a round that the plan passes, or null if it has nothing new to show. */
  #speedOfPassed(index: number): number | null {
    const { unlocked, cleared } = this.state.getState();
    const { rounds } = this.challenge;
    if (index >= cleared) return 1;
    const isScored = unlocked === rounds.length && rounds[index]!.measure !== null;
    // The newest round always plays, because the result is about it.
    return isScored || index === unlocked - 1 ? REPEAT_SPEED : null;
  }

  /** Plays a round, whose result is the last of `results`, at a multiple of its own pace. */
  async #play(
    index: number,
    results: readonly RoundResult[],
    speed: number,
    isCurrent: () => boolean,
  ) {
    const { playbackControls } = this.session.lab;
    const { stops } = results.at(-1)!;
    await this.#stage(index, isCurrent);
    if (!isCurrent()) return;
    this.state.setState({ results });
    const pace = this.challenge.rounds[index]!.setting.pace * speed;
    const arrived = !this.#skips && (await playbackControls.playTo(stops, pace));
    if (!arrived && isCurrent()) await playbackControls.seek(stops);
  }

  #finish(plan: Plan, results: readonly RoundResult[]): void {
    const passed = results.filter((result) => result.passed).length;
    const isWon = passed === this.challenge.rounds.length;
    const score = isWon ? scoreOf(this.challenge, plan, results) : null;
    const { attempts, cleared } = this.state.getState();
    const earlier = attempts.filter((old) => old.plan.join() !== plan.join());
    const { hint } = results.at(-1)!;
    this.state.setState({
      phase: "finished",
      cleared: Math.max(cleared, passed),
      attempts: [...earlier, { plan, passed, score, hint }],
    });
    this.session.state.setState({ settled: true });
    this.#save(plan, passed, score);
  }

  /** Saves a plan's medal, or else the plan itself if it got further than any that is saved. */
  #save(plan: Plan, passed: number, score: number | null): void {
    const { lesson, challenge } = this;
    if (score !== null) {
      const stars = medalOf(challenge.scoring, score);
      progress.done({ lesson, what: "medal", id: lesson, stars });
    } else if (passed >= this.#startingPoint().unlocked)
      progress.done(clearedRoundsEntry(lesson, passed, plan));
    this.#savedRounds = this.#startingPoint().unlocked;
  }

  #startingPoint(): StartingPoint {
    return startingPoint(this.challenge, this.lesson, progress.list.getState());
  }

  /** Stops what is playing. Returns a function that is true until the next interruption. */
  #begin(): () => boolean {
    const isCurrent = this.session.interrupt();
    this.session.lab.playbackControls.pause();
    this.session.lab.page.setState({ selected: null });
    this.session.state.setState({ settled: false });
    return isCurrent;
  }

  /** Opens a round with the current plan, at its beginning or at the given moment. */
  async #stage(index: number, isCurrent: () => boolean, at: number | null = null): Promise<void> {
    const round = this.challenge.rounds[index]!;
    const script = roundScript(round, optionsOf(this.challenge, this.state.getState().plan));
    await this.beats.play(sceneOf(round, script, at), 0, "end");
    if (!isCurrent()) return;
    this.state.setState({ round: index });
    const { page } = this.session.lab;
    const { staged } = page.getState();
    // Any link may carry a message later in the round.
    if (staged) page.setState({ staged: { ...staged, busy: undefined, linger: round.linger } });
  }
}

/** Returns a scene whose first beat shows a round's beginning or the moment `at`, and whose second one reaches its end. */
function sceneOf({ setting, ends }: Round, script: string, at: number | null): LessonScene {
  const still: Beat = {
    type: "beat",
    caption: "",
    watch: "",
    texts: {},
    run: null,
    moves: [],
    light: null,
    figures: null,
  };
  const until = (time: number): Beat => ({ ...still, moves: [{ to: { at: time }, pace: null }] });
  const parts = [at !== null && at > setting.opens && at < ends ? until(at) : still, until(ends)];
  return { ...setting, script, title: "", parts, turn: null };
}
