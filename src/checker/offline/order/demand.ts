import type { PruningHints } from "../../models/model.ts";
import type { HistoryOperation } from "../../operation.ts";
import type { StateSpace } from "./space.ts";

const NONE = -1;

/**
 * Tracks the supply and demand for each state, so the search can abandon hopeless orders early. For example, it counts
 * the remaining writes of 3 (supply) and reads of 3 (demand). Applies to models in which a result determines the state.
 * A state's index in the count arrays is called its slot.
 */
export class Demand {
  private readonly slots = new Map<string | number, number>();
  private readonly needs: readonly number[];
  private readonly makes: readonly number[];
  /**
   * For each state, how many of the remaining required operations need it, such as reads of that value. The `sources`
   * field counts the remaining operations that produce the state.
   */
  private readonly wanted: Int32Array;
  private readonly sources: Int32Array;
  /**
   * For each state, how many operations with an unknown outcome need that state in order to take effect. These counts
   * never change.
   */
  private readonly usable: Int32Array;
  private readonly slotOfState: number[] = [];
  /**
   * The number of remaining operations that depend on the state but don't need one specific value, such as a rejected
   * cas. They could have seen any write.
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

  /**
   * Updates the counts when the search adds the operation with index `move` to its order (`by` is -1) or takes it back
   * (`by` is 1).
   */
  count(move: number, by: 1 | -1): void {
    const [needed, made] = [this.needs[move]!, this.makes[move]!];
    if (move < this.certain && needed !== NONE) this.wanted[needed]! += by;
    if (made !== NONE) this.sources[made]! += by;
    if (needed === NONE && made === NONE) this.vague += by;
  }

  /**
   * Returns true if the operation with index `move` would permanently overwrite a state that another operation still
   * needs. The loss is permanent if no remaining operation can restore the state.
   */
  losesForGood(move: number, from: number, to: number): boolean {
    const slot = this.slotOfStateNumber(from);
    if (slot === NONE || slot === this.slotOfStateNumber(to)) return false;
    const wanted = this.wanted[slot]! - (move < this.certain && this.needs[move] === slot ? 1 : 0);
    const sources = this.sources[slot]! - (this.makes[move] === slot ? 1 : 0);
    return wanted > 0 && sources === 0;
  }

  /**
   * Returns true if the operation with index `move` is a blind write, which sets the state regardless of the previous
   * state.
   */
  isBlind(move: number): boolean {
    return this.needs[move] === NONE && this.makes[move] !== NONE;
  }

  /**
   * Returns true if the operation with index `move` overwrites the state with a value that no remaining operation can
   * observe.
   */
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
