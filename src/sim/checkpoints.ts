import type { Micros } from "./time.ts";
import type { EventId } from "./trace.ts";
import type { World } from "./world.ts";

export interface Checkpoint {
  readonly step: number;
  readonly time: Micros;
  /** The saved simulation state. Copy it before advancing it, so that the checkpoint stays unchanged. */
  readonly world: World;
  /** How many interventions had been applied when the checkpoint was taken. */
  readonly applied: number;
}

/**
 * Snapshots of the simulation state, so that a jump in time can replay from a nearby snapshot instead of from the
 * start. A checkpoint is taken every `spacing` steps. When there are too many, every other one is discarded and the
 * spacing doubles. This bounds memory and keeps every step within `spacing` steps of a checkpoint. A scenario whose
 * state can grow large also limits the checkpoints' total size.
 */
export class Checkpoints {
  private constructor(
    private list: Checkpoint[],
    private spacing: number,
    private readonly maxCount: number,
    /** The most memory that the checkpoints' own copies can take, in 8-byte words. */
    private readonly maxWords: number,
  ) {}

  /**
   * Creates a checkpoint list that holds only the first checkpoint. By default, large clusters take later checkpoints
   * less often, because each one copies every node.
   */
  static starting(
    first: Checkpoint,
    spacing = Math.max(256, 4 * first.world.nodes.length),
    maxCount = 448,
    maxWords = Infinity,
  ): Checkpoints {
    return new Checkpoints([first], spacing, maxCount, maxWords);
  }

  get count(): number {
    return this.list.length;
  }

  /** Returns whether a checkpoint is due at `step`. */
  wants(step: number): boolean {
    return step - this.list.at(-1)!.step >= this.spacing;
  }

  add(checkpoint: Checkpoint): void {
    this.list.push(checkpoint);
    if (this.list.length > this.maxCount) {
      this.list = this.list.filter((_, i) => i % 2 === 0);
      this.spacing *= 2;
    }
    if (this.maxWords === Infinity) return;
    // A large state, such as a full cache or a long backlog, is copied less often, so that copying stays cheap per step.
    this.spacing = Math.max(this.spacing, checkpoint.world.copiedWords);
    while (this.list.length > 2 && this.words > this.maxWords) this.dropClosest();
  }

  private get words(): number {
    return this.list.reduce((sum, { world }) => sum + world.copiedWords, 0);
  }

  /** Discards the checkpoint whose neighbors are closest together. The first and the last always stay. */
  private dropClosest(): void {
    const { list } = this;
    const gaps = list.slice(2).map(({ step }, i) => step - list[i]!.step);
    list.splice(1 + gaps.indexOf(Math.min(...gaps)), 1);
  }

  /** Returns the last checkpoint at or before a step. */
  beforeStep(step: number): Checkpoint {
    return this.list.findLast((checkpoint) => checkpoint.step <= step) ?? this.list[0]!;
  }

  /** Returns the last checkpoint at or before a time. */
  beforeTime(time: Micros): Checkpoint {
    return this.list.findLast((checkpoint) => checkpoint.time <= time) ?? this.list[0]!;
  }

  /** Returns the last checkpoint before a trace event. */
  beforeEvent(id: EventId): Checkpoint {
    return this.list.findLast((checkpoint) => checkpoint.world.lastEvent < id) ?? this.list[0]!;
  }

  /**
   * Returns a new list with the checkpoints up to `step`. A branch of the run that forks at that step starts with this
   * list.
   */
  fork(step: number): Checkpoints {
    return new Checkpoints(
      this.list.filter((checkpoint) => checkpoint.step <= step),
      this.spacing,
      this.maxCount,
      this.maxWords,
    );
  }
}
