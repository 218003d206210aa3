import type { Exercise } from "../../lessons/catalog/lesson-scenes.ts";
import { EXERCISE_PACE, isTurnBased } from "./exercise-pace.ts";
import { parseScriptTime } from "./scripts.ts";

/** The time to get ready before the run starts, in wall ms. */
const READY_TIME = 4_000;
/** The extra time to read each word of a new task, in wall ms. It allows for 240 words per minute. */
const WORD_TIME = 250;
/** The pause after a move, in wall ms. It's longer if the solution has another move at about the same moment. */
const AFTER_MOVE = { single: 800, several: 4_000 };
/** A solution whose first move is due within this many simulated µs leaves no time to act on a running system. */
const REACTION_TIME = 500_000;
/** Two moves that are at most this far apart during playback must both be made before it starts, in wall ms. */
const TOGETHER = 1_000;

type Task = Pick<Exercise, "solution" | "pace" | "title" | "watch">;

/** Returns the times of a solution's moves, in simulated µs. */
const timesOf = ({ solution }: Task): number[] =>
  solution.map((line) => parseScriptTime(line.split(" ")[1] ?? "") ?? 0);

/** Returns how long to wait for another move once the learner has made `count` of them, in wall ms. */
function pauseAfter(task: Task, count: number): number {
  if (isTurnBased(task)) return 0;
  const pace = task.pace ?? EXERCISE_PACE;
  const [made = 0, next = Infinity] = timesOf(task).slice(count - 1);
  return (next - made) / 1_000 / pace <= TOGETHER ? AFTER_MOVE.several : AFTER_MOVE.single;
}

/**
 * Starts an exercise's run so that the learner never has to press Play. The run starts shortly after the learner's
 * move. If the right moment to act comes later in the run, it also starts once there has been time to read the task.
 */
export class ExerciseStarter {
  /** The task whose run is waiting to start. */
  #task: Task | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The latest task that was opened. Another attempt at it needs no time for reading. */
  #read: Task | null = null;

  /** @param onCountdown Reports whether the run is now due to start without another move. */
  constructor(
    private readonly play: () => void,
    private readonly onCountdown: (isRunning: boolean) => void = () => {},
  ) {}

  /** Prepares to start a run that is paused at `now`, in simulated µs. */
  arm(task: Task, now: number): void {
    this.waitForMove(task);
    const words = task === this.#read ? 0 : `${task.title} ${task.watch ?? ""}`.split(" ").length;
    this.#read = task;
    if (Math.min(...timesOf(task)) - now > REACTION_TIME)
      this.#startIn(READY_TIME + words * WORD_TIME);
  }

  /** Prepares to start a paused run, but only after the learner's next move. */
  waitForMove(task: Task): void {
    this.cancel();
    this.#task = task;
  }

  /** Reports that the learner made a move, which brings the attempt's total to `count`. */
  moved(count: number): void {
    if (this.#task) this.#startIn(pauseAfter(this.#task, count));
  }

  /** Delays a pending start, because the learner is preparing another move. */
  postpone(): void {
    if (this.#timer !== undefined) this.#startIn(AFTER_MOVE.several);
  }

  cancel(): void {
    const wasRunning = this.#timer !== undefined;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#task = null;
    if (wasRunning) this.onCountdown(false);
  }

  #startIn(delay: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      this.cancel();
      this.play();
    }, delay);
    this.onCountdown(true);
  }
}
