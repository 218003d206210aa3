import type { PruningHints } from "../../models/model.ts";
import type { HistoryOperation } from "../../operation.ts";
import type { StateSpace } from "./space.ts";

const NONE = -1;

/**
 * Tracks which states the unplaced operations still need, and how many of them can still produce each state. Applies to
 * models in which a result determines the state. Each fingerprint that an operation refers to gets a slot.
 */
export class Demand {
  private readonly slots = new Map<string | number, number>();
  private readonly needs: readonly number[];
  private readonly makes: readonly number[];
  /**
   * For each slot, the number of unplaced certain operations that need it. `sources` counts the unplaced operations
   * that produce it.
   */
  private readonly wanted: Int32Array;
  private readonly sources: Int32Array;
  /** For each slot, the number of unknown-outcome operations that could use it. These counts never change. */
  private readonly usable: Int32Array;
  private readonly slotOfState: number[] = [];
  /**
   * The number of unplaced operations that observe the state without identifying it, such as a rejected cas. They could
   * have seen any write.
   */
  private vague = 0;

  constructor(
    private readonly space: StateSpace,
    ops: readonly HistoryOperation[],
    private readonly certain: number,
    { needs, makes }: PruningHints<unknown>,
  ) {
    this.needs = ops.map((op) => this.slotOf(needs?.(op) ?? null));
    this.makes = ops.map((op) => this.slotOf(makes?.(op) ?? null));
    this.wanted = new Int32Array(this.slots.size);
    this.sources = new Int32Array(this.slots.size);
    this.usable = new Int32Array(this.slots.size);
    ops.forEach((_, move) => this.count(move, 1));
    for (let move = certain; move < ops.length; move++)
      if (this.needs[move] !== NONE) this.usable[this.needs[move]!]!++;
  }

  /** Updates the counts when a move is placed (-1) or undone (1). */
  count(move: number, by: 1 | -1): void {
    const [needed, made] = [this.needs[move]!, this.makes[move]!];
    if (move < this.certain && needed !== NONE) this.wanted[needed]! += by;
    if (made !== NONE) this.sources[made]! += by;
    if (needed === NONE && made === NONE) this.vague += by;
  }

  /** Returns true if the move leaves a state that is still needed and that no remaining operation can restore. */
  losesForGood(move: number, from: number, to: number): boolean {
    const slot = this.slotOfStateNumber(from);
    if (slot === NONE || slot === this.slotOfStateNumber(to)) return false;
    const wanted = this.wanted[slot]! - (move < this.certain && this.needs[move] === slot ? 1 : 0);
    const sources = this.sources[slot]! - (this.makes[move] === slot ? 1 : 0);
    return wanted > 0 && sources === 0;
  }

  /** Returns true if the move is a blind write, which sets the state regardless of the previous state. */
  isBlind(move: number): boolean {
    return this.needs[move] === NONE && this.makes[move] !== NONE;
  }

  /** Returns true if the move is a blind write whose value no remaining operation can observe. */
  isUnseen(move: number): boolean {
    const slot = this.makes[move]!;
    return (
      this.vague === 0 && this.isBlind(move) && this.wanted[slot] === 0 && this.usable[slot] === 0
    );
  }

  private slotOf(fingerprint: string | number | null): number {
    if (fingerprint === null) return NONE;
    const known = this.slots.get(fingerprint);
    if (known !== undefined) return known;
    this.slots.set(fingerprint, this.slots.size);
    return this.slots.size - 1;
  }

  private slotOfStateNumber(state: number): number {
    return (this.slotOfState[state] ??= this.slots.get(this.space.textOfState(state)) ?? NONE);
  }
}
