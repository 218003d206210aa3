/**
 * The laboratory's challenges: without one of the lesson's rules, break a promise with your own hands, in fewer actions than the
 * search has needed. The worker judges; here stands how far the attempt has come.
 */
import type { StoreApi } from "zustand/vanilla";
import type { AttemptStatus } from "../../worker/messages/frame.ts";
import type { SearchRecord } from "../../worker/messages/manifest.ts";
import { linkToAttempt } from "./routes.ts";
import type { Attempts } from "./attempts.ts";
import type { Opening } from "./load-run.ts";
import { progress, type Progress } from "./progress.ts";
import type { Queries } from "./queries.ts";
import { asSentence } from "./rejection.ts";
import type { ChallengeSlice } from "./slices/challenge.ts";
import type { NavigationSlice } from "./slices/navigation.ts";
import type { NotificationActions } from "./slices/notifications.ts";
import type { PanelActions } from "./slices/panels.ts";
import type { SessionSlice } from "./slices/session.ts";
import type { PlaybackControls } from "./playback-controls.ts";

/** The parts of the lab that challenges use. */
export interface ChallengeDependencies {
  readonly page: StoreApi<ChallengeSlice & NavigationSlice & SessionSlice>;
  readonly attempts: Attempts;
  readonly notifications: NotificationActions;
  readonly opening: Pick<Opening, "open">;
  readonly panels: Pick<PanelActions, "showStage">;
  readonly queries: Pick<Queries, "link">;
  readonly transport: Pick<PlaybackControls, "play">;
}

/** What a challenge is called among a learner's achievements. */
export function achievementOf(rule: string): string {
  return `without-${rule}`;
}

export class Challenges {
  #opening = false;

  constructor(
    private readonly lab: ChallengeDependencies,
    private readonly progressStore: Pick<Progress, "done"> = progress,
  ) {
    lab.attempts.onFollowed((standing) => this.#update(standing));
    lab.page.subscribe(({ attempt, opened, lesson, place }, before) => {
      if (!attempt || this.#opening) return;
      if (place.type === "scenes" || lesson !== attempt.lesson)
        lab.page.setState({ attempt: null });
      else if (opened !== before.opened) void this.#follow(attempt.rule);
    });
  }

  /** Begins an attempt in a run of its own. */
  async begin(rule: string): Promise<void> {
    const record = this.#recordOf(rule);
    const { attempt } = this.lab.page.getState();
    const hints = attempt?.rule === rule ? attempt.hints : 0;
    if (record && (await this.#open(record.opens))) await this.#take(rule, hints);
  }

  /** Takes the run that is open for an attempt, and has it judged as it was played. A promise that breaks by itself is no challenge. */
  async checker(rule: string): Promise<void> {
    if (this.#recordOf(rule)?.actions.length) await this.#take(rule, 0);
  }

  /** One more hint. */
  hint(): void {
    const { attempt } = this.lab.page.getState();
    if (attempt) this.lab.page.setState({ attempt: { ...attempt, hints: attempt.hints + 1 } });
  }

  /** Ends the attempt. The run stays. */
  leave(): void {
    this.lab.page.setState({ attempt: null });
    void this.lab.attempts.follow(null);
  }

  /** Plays the search's run without a rule. An attempt that was under way is over. */
  async showRecord(rule: string): Promise<void> {
    const record = this.#recordOf(rule);
    if (!record) return;
    this.leave();
    if (await this.#open([...record.opens, ...record.actions])) this.lab.transport.play();
  }

  /** The address of the attempt, from its `#` on; opening it judges the attempt anew. @throws Error with a sentence */
  async link(rule: string): Promise<string> {
    return linkToAttempt(await this.lab.queries.link(), rule);
  }

  #recordOf(rule: string): SearchRecord | undefined {
    return this.lab.page.getState().manifest?.records.find((record) => record.rule === rule);
  }

  async #open(lines: readonly string[]): Promise<boolean> {
    const { lesson } = this.lab.page.getState();
    this.#opening = true;
    const refusal = await this.lab.opening
      .open({ script: [`scenario ${lesson}`, ...lines, ""].join("\n") })
      .finally(() => {
        this.#opening = false;
      });
    if (refusal) this.lab.notifications.toast(asSentence(refusal), "wrong");
    else this.lab.panels.showStage();
    return refusal === null;
  }

  async #take(rule: string, hints: number): Promise<void> {
    const { lesson } = this.lab.page.getState();
    this.lab.page.setState({ attempt: { lesson: lesson!, rule, hints, standing: null } });
    await this.#follow(rule);
  }

  async #follow(rule: string): Promise<void> {
    await this.lab.attempts.follow({ type: "record", rule });
  }

  #update(standing: AttemptStatus): void {
    const { attempt, manifest } = this.lab.page.getState();
    if (!attempt || standing.type !== "record") return;
    this.lab.page.setState({ attempt: { ...attempt, standing } });
    if (!standing.met || standing.met.actions === 0 || standing.unfit !== null) return;
    const { lesson, rule } = attempt;
    const best = manifest?.records.find((record) => record.rule === rule)?.actions.length ?? 0;
    const stars = standing.met.actions <= best ? 1 : 0;
    this.progressStore.done({ lesson, what: "challenge", id: achievementOf(rule), stars });
  }
}

const known = new WeakMap<ChallengeDependencies, Challenges>();

/** The laboratory's one. */
export function challengesOf(lab: ChallengeDependencies): Challenges {
  const challenges = known.get(lab) ?? new Challenges(lab);
  known.set(lab, challenges);
  return challenges;
}
