import type { Exercise } from "../../lessons/catalog/lesson-scenes.ts";
import { parseScriptTime } from "./scripts.ts";

/** The time to read the task before the run starts, in wall ms. */
const READING_TIME = 4_000;
/** The pause after a move, in wall ms. It's longer if the solution has several moves. */
const AFTER_MOVE = { single: 800, several: 4_000 };
/** A solution whose first move is due within this many simulated µs leaves no time to act on a running system. */
const REACTION_TIME = 500_000;
/** At this pace, in simulated seconds per wall second, the run only takes turns with the learner, so it needs no pause. */
const TURN_BASED_PACE = 0.001;

type Task = Pick<Exercise, "solution" | "pace">;

/**
 * Starts an exercise's run so that the learner never has to press Play. The run starts shortly after the learner's
 * move. If the right moment to act comes later in the run, it also starts once there has been time to read the task.
 */
export class ExerciseStarter {
  #afterMove: number | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly play: () => void) {}

  /** Prepares to start a run that is paused at `now`, in simulated µs. */
  arm(task: Task, now: number): void {
    this.waitForMove(task);
    const times = task.solution.map((line) => parseScriptTime(line.split(" ")[1] ?? "") ?? 0);
    if (Math.min(...times) - now > REACTION_TIME) this.#startIn(READING_TIME);
  }

  /** Prepares to start a paused run, but only after the learner's next move. */
  waitForMove({ solution, pace }: Task): void {
    this.cancel();
    if (pace !== null && pace <= TURN_BASED_PACE) this.#afterMove = 0;
    else this.#afterMove = solution.length > 1 ? AFTER_MOVE.several : AFTER_MOVE.single;
  }

  /** Reports that the learner made a move. */
  moved(): void {
    if (this.#afterMove !== null) this.#startIn(this.#afterMove);
  }

  /** Delays a pending start, because the learner is preparing another move. */
  postpone(): void {
    if (this.#timer !== undefined) this.#startIn(AFTER_MOVE.several);
  }

  cancel(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#afterMove = null;
  }

  #startIn(delay: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      this.cancel();
      this.play();
    }, delay);
  }
}
