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
 * spacing doubles. This bounds memory and keeps every step within `spacing` steps of a checkpoint.
 */
export class Checkpoints {
  private constructor(
    private list: Checkpoint[],
    private spacing: number,
    private readonly maxCount: number,
  ) {}

  /**
   * Creates a checkpoint list that holds only the first checkpoint. By default, large clusters take later checkpoints
   * less often, because each one copies every node.
   */
  static starting(
    first: Checkpoint,
    spacing = Math.max(256, 4 * first.world.nodes.length),
    maxCount = 448,
  ): Checkpoints {
    return new Checkpoints([first], spacing, maxCount);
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
    if (this.list.length <= this.maxCount) return;
    this.list = this.list.filter((_, i) => i % 2 === 0);
    this.spacing *= 2;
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
    );
  }
}
