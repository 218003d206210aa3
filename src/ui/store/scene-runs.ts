/** Opens the run that a scene plays, and the second run that it may show beside that one. */
import type { LessonScene } from "../../lessons/catalog/lesson-scenes.ts";
import {
  findStopTimes,
  splitIntoSegments,
  type SceneSegment,
} from "../../worker/messages/stops.ts";
import { ComparisonRun } from "./comparison-run.ts";
import type { LessonSession } from "./lesson-session.ts";
import { formatRejection } from "./rejection.ts";
import type { Run } from "./run.ts";
import { repeatReporting } from "./lost-files.ts";

/** A scene's run, which has already been simulated to its end. */
export interface OpenRun {
  readonly scene: LessonScene;
  readonly segment: SceneSegment;
  /** One list per lesson step in `segment`. Each holds the end times of that step's instructions, in simulated µs. */
  readonly stops: readonly (readonly number[])[];
  readonly ways: ReadonlySet<string>;
  /** The events of the run and of the second run, which has none if the scene shows only one. */
  readonly traces: readonly Run["rows"]["all"][];
}

/** Returns the direction, such as `n1>n2`, of each message that is in flight between two times, in simulated µs. */
export function waysBetween(rows: Run["rows"]["all"], since: number, until: number): string[] {
  const ways = new Map<number, string>();
  for (const { type, time, node, peer, message } of rows)
    if (type === "send" && time <= until) ways.set(message, `${node}>${peer}`);
    else if ((type === "deliver" || type === "drop") && time <= since) ways.delete(message);
  return [...ways.values()];
}

export class SceneRuns {
  #open: OpenRun | null = null;
  /** The ID of the lesson whose run was opened last. */
  #lesson: string | null = null;

  constructor(private readonly session: LessonSession) {}

  /** The scene's run that the lab has open as its script defines it, or null if there is none. */
  get current(): OpenRun | null {
    return this.#open;
  }

  /** Makes the next call of {@link open} load its run again, because something else is replacing that run. */
  forget(): void {
    this.#open = null;
  }

  /**
   * Opens the simulation run for the scene's step at index `part`, and computes the times at which playback pauses.
   * Reuses the open run if the user hasn't changed it.
   *
   * @param at The first moment that a newly opened run shows, in simulated µs. By default, it's the scene's beginning.
   */
  async open(scene: LessonScene, part: number, at?: number): Promise<OpenRun | null> {
    const { lab } = this.session;
    const segment = splitIntoSegments(scene).findLast(({ first }) => first <= part)!;
    const open = this.#open;
    const isOpen = open?.scene === scene && open.segment.first === segment.first;
    if (isOpen && lab.live.getState().undo.undo === null) return open;
    lab.page.setState({ staged: null });
    const isCurrent = this.session.watch();
    this.#open = null;
    const before = this.#lesson;
    this.#lesson = this.session.state.getState().id;
    // The next lesson's run is already prepared, so drawing it would otherwise hold up the lesson's text.
    if (before !== null && before !== this.#lesson) {
      await lab.taps.painted();
      if (!isCurrent()) return null;
    }
    const rejection = await repeatReporting(
      lab.page,
      () => lab.loader.open({ script: segment.script, at: at ?? segment.opens, quiet: true }),
      isCurrent,
    );
    // Give up if the learner navigated while the run was loading, because the run may be incomplete.
    if (!isCurrent()) return null;
    if (rejection) {
      lab.page.setState({ missing: formatRejection(rejection) });
      return null;
    }
    const rows = lab.live.getState().rows.all;
    let stops: OpenRun["stops"];
    try {
      stops = findStopTimes(segment, rows);
    } catch {
      // Only a custom lesson can get here, because the tests play every other one.
      lab.page.setState({
        notice: "This scene waits for an event that doesn’t happen in its run.",
      });
      return null;
    }
    const otherRows = await this.#openSecond(segment, stops.flat().at(-1) ?? segment.opens);
    if (!isCurrent()) return null;
    // The lab changes its lists of events in place.
    const traces = [[...rows], [...otherRows]];
    return (this.#open = {
      scene,
      segment,
      stops,
      ways: new Set(traces.flatMap((trace) => waysBetween(trace, -1, Infinity))),
      traces,
    });
  }

  /** Opens a segment's second run, if it has one, and returns that run's events up to `end`, in simulated µs. */
  async #openSecond({ beside, opens }: SceneSegment, end: number): Promise<Run["rows"]["all"]> {
    if (!beside) {
      this.closeSecond();
      return [];
    }
    const fail = (why: string): void =>
      this.session.lab.page.setState({ notice: `Couldn’t show the second run: ${why}` });
    const run =
      this.session.state.getState().second?.run ??
      new ComparisonRun(this.session.lab.makeWorker(), () => performance.now(), fail);
    this.session.state.setState({ second: { run, opens } });
    const why = await run.open(beside.script, {}, end);
    if (why !== null && this.session.state.getState().second?.run === run) fail(why);
    const { all } = run.live.getState().rows;
    // The canvas is about to show this run, and its ending would give the scene away.
    if (why === null) await run.stopAt(opens);
    return all;
  }

  /** Closes the second run, if there is one. */
  closeSecond(): void {
    this.session.state.getState().second?.run.close();
    this.session.state.setState({ second: null });
  }
}
