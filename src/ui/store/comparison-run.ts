import { createStore, type StoreApi } from "zustand/vanilla";
import type { Manifest } from "../../worker/messages/manifest.ts";
import type { Reply, Request, ScriptChanges } from "../../worker/messages/index.ts";
import { openPort, type Port, type WorkerLike } from "./port.ts";
import { getRejection } from "./rejection.ts";
import { emptyRun, applyFrame, type Run } from "./run.ts";

/** How often the panels are updated during playback, in wall ms. */
const PANEL_INTERVAL = 200;

/** A recording calls its nodes by their IDs, so its simulation does too, and one caption fits both. */
function withoutNames({ names: _names, childNames: _childNames, ...rest }: Manifest): Manifest {
  return rest;
}

/**
 * The second run of a side-by-side comparison. It has its own worker, but it follows the main run's playhead. The only
 * way to change it is to open a different script.
 */
export class ComparisonRun {
  /** The run's state, updated on every frame. */
  readonly live: StoreApi<Run> = createStore<Run>(() => emptyRun());
  /** The run's state for panels, updated a few times per second. */
  readonly shown: StoreApi<Run> = createStore<Run>(() => emptyRun());
  /** The static description of the run (its nodes, links, and parameters), or null until the script is open. */
  manifest: Manifest | null = null;
  readonly #port: Port;
  #shownAt = 0;
  /** Whether this run simulates the recording next to it. */
  #isCounterpart = false;
  #requestedTime: number | null = null;
  /** The last known time of the lab's playhead, in simulated µs. */
  #clock = 0;
  #following: Promise<void> | null = null;
  #panelTimer: ReturnType<typeof setTimeout> | undefined;

  /**
   * @param now returns the wall time in ms.
   * @param fail is called once, with an error message, if the worker crashes.
   */
  constructor(
    worker: WorkerLike,
    private readonly now: () => number,
    fail: (why: string) => void,
  ) {
    this.#port = openPort(worker, (reply) => this.#receive(reply), fail);
  }

  /**
   * Opens a script with `changes` applied and moves to `at`, in simulated µs. Returns null on success, or an error
   * message.
   */
  async open(script: string, changes: ScriptChanges | null, at: number): Promise<string | null> {
    this.#clock = at;
    this.#isCounterpart = changes?.counterpart === true;
    const reply = await this.#port.request({
      type: "open",
      script,
      at,
      ...(changes && { changes }),
    });
    if (reply.type !== "opened") return getRejection(reply)?.why ?? "the run failed to open";
    // The lab's playhead may have moved while the script was opening.
    await this.follow(this.#clock);
    return null;
  }

  /**
   * Moves this run to a time in simulated µs. If several calls arrive while it is still moving, only the latest one is
   * carried out.
   */
  follow(time: number): Promise<void> {
    this.#requestedTime = this.#clock = time;
    this.#following ??= this.#processRequests().finally(() => {
      this.#following = null;
    });
    return this.#following;
  }

  /** Moves this run to a time in simulated µs where it will rest, and updates the panels without their usual delay. */
  async stopAt(time: number): Promise<void> {
    await this.follow(time);
    this.#shownAt = -Infinity;
    this.#show();
  }

  close(): void {
    clearTimeout(this.#panelTimer);
    this.#port.close();
  }

  async #processRequests(): Promise<void> {
    while (this.#requestedTime !== null) {
      const to = this.#requestedTime;
      this.#requestedTime = null;
      await this.#moveTo(to);
    }
  }

  /**
   * Moves this run to the time `to`, by advancing if that is slightly ahead and by seeking otherwise. It continues past
   * invariant violations, because it must stay in sync with the main run.
   */
  async #moveTo(to: number): Promise<void> {
    const { time } = this.live.getState();
    if (to === time) return;
    const near = to > time && to - time < 2_000_000;
    const request: Request = near ? { type: "advance", to, exact: true } : { type: "seek", to };
    let before = time;
    for (;;) {
      const reply = await this.#port.request(request);
      const now = this.live.getState().time;
      const stopped = reply.type === "frame" && reply.frame.breakReason !== null;
      if (reply.type !== "frame" || now >= to || (now === before && !stopped)) return;
      before = now;
      // Give up if a newer request asks for an earlier time.
      if (this.#requestedTime !== null && this.#requestedTime < to) return;
    }
  }

  #receive(reply: Reply): void {
    if (reply.type !== "opened" && reply.type !== "frame") return;
    // Store the manifest first, because applying the frame triggers a redraw that needs it. If the run is paused, there
    // won't be another redraw.
    const manifest = reply.type === "opened" ? reply.manifest : reply.frame.manifest;
    if (manifest) this.manifest = this.#isCounterpart ? withoutNames(manifest) : manifest;
    const before = reply.type === "opened" ? emptyRun() : this.live.getState();
    this.live.setState(applyFrame(before, reply.frame, this.now()), true);
    this.#show();
  }

  /** Updates the panels now, or after a short delay if they were just updated. */
  #show(): void {
    clearTimeout(this.#panelTimer);
    const wait = this.#shownAt + PANEL_INTERVAL - this.now();
    const show = (): void => {
      this.#shownAt = this.now();
      this.shown.setState(this.live.getState(), true);
    };
    if (wait <= 0) show();
    else this.#panelTimer = setTimeout(show, wait);
  }
}
