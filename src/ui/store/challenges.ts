/**
 * The lab's challenges. A challenge turns off one protocol rule and asks the learner to violate an invariant. The goal
 * is to use as few actions as the automated search did, without having seen a solution. The worker grades the
 * attempt, and this module tracks its status.
 */
import type { StoreApi } from "zustand/vanilla";
import type { AttemptStatus } from "../../worker/messages/frame.ts";
import type { SearchRecord } from "../../worker/messages/manifest.ts";
import { linkToAttempt } from "./routes.ts";
import type { Attempts } from "./attempts.ts";
import type { RunLoader } from "./load-run.ts";
import { repeatReporting } from "./lost-files.ts";
import { challengeId, progress, type Progress } from "./progress.ts";
import type { Queries } from "./queries.ts";
import { formatRejection } from "./rejection.ts";
import type { ChallengeSlice } from "./slices/challenge.ts";
import type { NavigationSlice } from "./slices/navigation.ts";
import type { NotificationActions, NotificationsSlice } from "./slices/notifications.ts";
import type { PanelActions } from "./slices/panels.ts";
import type { SessionSlice } from "./slices/session.ts";
import type { PlaybackControls } from "./playback-controls.ts";

/** The parts of the lab that challenges use. */
export interface ChallengeDependencies {
  readonly page: StoreApi<ChallengeSlice & NotificationsSlice & NavigationSlice & SessionSlice>;
  readonly attempts: Attempts;
  readonly notifications: NotificationActions;
  readonly loader: Pick<RunLoader, "open">;
  readonly panels: Pick<PanelActions, "showCanvas">;
  readonly queries: Pick<Queries, "link">;
  readonly playbackControls: Pick<PlaybackControls, "play">;
}

export class Challenges {
  #opening = false;

  constructor(
    private readonly lab: ChallengeDependencies,
    private readonly progressStore: Pick<Progress, "done" | "has"> = progress,
  ) {
    lab.attempts.onFollowed((status) => this.#update(status));
    lab.page.subscribe(({ attempt, opened, lesson, route }, before) => {
      if (!attempt || this.#opening) return;
      if (route.type === "scenes" || lesson !== attempt.lesson)
        lab.page.setState({ attempt: null });
      else if (opened !== before.opened) {
        lab.page.setState({ attempt: { ...attempt, isOwnRun: false } });
        void this.#follow(attempt.rule);
      }
    });
  }

  /** Starts an attempt in a new run. */
  async begin(rule: string): Promise<void> {
    const record = this.#findRecord(rule);
    const { attempt } = this.lab.page.getState();
    const hints = attempt?.rule === rule ? attempt.hints : 0;
    if (record && (await this.#open(record.opens))) await this.#startAttempt(rule, hints, true);
  }

  /**
   * Starts grading the open run as an attempt at the challenge that turns off `rule`. Does nothing if the violation
   * requires no actions from the learner.
   */
  async gradeOpenRun(rule: string): Promise<void> {
    if (this.#findRecord(rule)?.actions.length) await this.#startAttempt(rule, 0, false);
  }

  /** Reveals the next hint. */
  hint(): void {
    const { attempt } = this.lab.page.getState();
    if (attempt) this.lab.page.setState({ attempt: { ...attempt, hints: attempt.hints + 1 } });
  }

  /** Ends the attempt and leaves the run open. */
  leave(): void {
    this.lab.page.setState({ attempt: null });
    void this.lab.attempts.follow(null);
  }

  /** Ends any current attempt and plays the counterexample that the search found with this rule off. */
  async showRecord(rule: string): Promise<void> {
    const record = this.#findRecord(rule);
    if (!record) return;
    this.leave();
    const lesson = this.lab.page.getState().lesson!;
    this.progressStore.done({ lesson, what: "revealed", id: challengeId(rule) });
    if (await this.#open([...record.opens, ...record.actions])) this.lab.playbackControls.play();
  }

  /**
   * Returns a URL hash for sharing the attempt. Opening the link grades the attempt again.
   *
   * @throws Error with a message for the user.
   */
  async link(rule: string): Promise<string> {
    return linkToAttempt(await this.lab.queries.link(), rule);
  }

  #findRecord(rule: string): SearchRecord | undefined {
    return this.lab.page.getState().manifest?.records.find((record) => record.rule === rule);
  }

  async #open(lines: readonly string[]): Promise<boolean> {
    const { lesson } = this.lab.page.getState();
    this.#opening = true;
    const rejection = await this.lab.loader
      .open({ script: [`scenario ${lesson}`, ...lines, ""].join("\n") })
      .finally(() => {
        this.#opening = false;
      });
    if (rejection) this.lab.notifications.toast(formatRejection(rejection), "wrong");
    else this.lab.panels.showCanvas();
    return rejection === null;
  }

  async #startAttempt(rule: string, hints: number, isOwnRun: boolean): Promise<void> {
    const { lesson } = this.lab.page.getState();
    this.lab.page.setState({ attempt: { lesson: lesson!, rule, hints, isOwnRun, status: null } });
    await this.#follow(rule);
  }

  async #follow(rule: string): Promise<void> {
    const { page, attempts } = this.lab;
    const { opened } = page.getState();
    const follow = () => attempts.follow({ type: "record", rule });
    await repeatReporting(page, follow, () => page.getState().opened === opened);
  }

  #update(status: AttemptStatus): void {
    const { attempt, manifest } = this.lab.page.getState();
    if (!attempt || status.type !== "record") return;
    this.lab.page.setState({ attempt: { ...attempt, status } });
    if (!status.met || status.met.actions === 0 || status.unfit !== null) return;
    const { lesson, rule, isOwnRun } = attempt;
    const id = challengeId(rule);
    // A solution from a link, a file, or the search isn't the learner's, and neither is a later copy of it.
    if (!isOwnRun) return this.progressStore.done({ lesson, what: "revealed", id });
    const best = manifest?.records.find((record) => record.rule === rule)?.actions.length ?? 0;
    const stars =
      status.met.actions <= best && !this.progressStore.has(lesson, "revealed", id) ? 1 : 0;
    this.progressStore.done({ lesson, what: "challenge", id, stars });
  }
}

const instances = new WeakMap<ChallengeDependencies, Challenges>();

/** Returns the lab's `Challenges` instance, creating it on first use. */
export function getChallenges(lab: ChallengeDependencies): Challenges {
  const challenges = instances.get(lab) ?? new Challenges(lab);
  instances.set(lab, challenges);
  return challenges;
}
