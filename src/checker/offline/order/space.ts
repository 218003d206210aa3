import type { AnyModel } from "../../models/model.ts";
import { initialState } from "../../models/starting.ts";
import type { HistoryOperation } from "../../operation.ts";
import { canonicalString } from "../../value.ts";

/**
 * The estimated bytes per cached transition (`step`), per state, and per character of a state's fingerprint. The cost
 * per character also covers the state's own data.
 */
const BYTES = { step: 64, state: 200, character: 6 };
const NONE: readonly number[] = [];

/**
 * Gives each of a model's states a number and caches the transitions between them, because a search evaluates the same
 * transition thousands of times.
 */
export class StateSpace {
  private readonly numbers = new Map<string | number, number>();
  private readonly states: unknown[] = [];
  private readonly texts: (string | number)[] = [];
  private readonly classes = new Map<string, number>();
  /**
   * Caches the result of `classOf` for each operation, because building a proof runs many searches over the same
   * operations.
   */
  private readonly classified = new Map<HistoryOperation, number>();
  private readonly samples: HistoryOperation[] = [];
  /**
   * The cached transitions. `steps[kind].get(state)` lists the states that an operation of that kind can lead to from
   * `state`.
   */
  private readonly steps: (Map<number, readonly number[]> | undefined)[] = [];
  private readonly reachable: (Map<number, boolean> | undefined)[] = [];
  /** Entry i is the array `[i]`. Most transitions lead to exactly one state, so sharing these arrays saves memory. */
  private readonly alone: (readonly number[])[] = [];
  private readonly effects: string[] = [];
  private readonly readOnly: boolean[] = [];
  /** The estimated memory used by the cached states and steps. */
  bytes = 0;

  constructor(readonly model: AnyModel) {}

  /** Returns the number of the key's initial state. */
  initialOf(key: string | null): number {
    return this.numberOf(initialState(this.model, key));
  }

  /**
   * Returns the operation's equivalence class. Operations in the same class behave identically, regardless of timing.
   */
  classOf(op: HistoryOperation): number {
    const known = this.classified.get(op);
    if (known !== undefined) return known;
    const { f, key, input, output, outcome } = op;
    const { partition, byProcess } = this.model;
    const effect = `${f} ${partition === "whole" ? canonicalString(key) : ""} ${canonicalString(input)} ${byProcess ? canonicalString(op.process) : ""}`;
    const text = `${effect} ${outcome} ${canonicalString(output)}`;
    let number = this.classes.get(text);
    if (number === undefined) {
      number = this.samples.length;
      this.classes.set(text, number);
      this.samples.push(op);
      this.effects.push(effect);
      this.readOnly.push(this.model.readsOnly(op));
      this.steps.push(undefined);
      this.reachable.push(undefined);
    }
    this.classified.set(op, number);
    return number;
  }

  /**
   * Returns a string that identifies what this kind of operation does if it succeeds, ignoring its actual outcome and
   * output.
   */
  effectOf(kind: number): string {
    return this.effects[kind]!;
  }

  readsOnly(kind: number): boolean {
    return this.readOnly[kind]!;
  }

  /**
   * Returns the numbers of the successor states, or an empty list if the operation's result is impossible in `state`.
   */
  next(state: number, kind: number): readonly number[] {
    const row = (this.steps[kind] ??= new Map<number, readonly number[]>());
    let next = row.get(state);
    if (next === undefined) {
      const before = this.states[state];
      next = this.model
        .step(before, this.samples[kind]!)
        .map((item) => (item === before ? state : this.numberOf(item)));
      if (next.length < 2) next = next.length === 0 ? NONE : this.alone[next[0]!]!;
      else this.bytes += BYTES.step + 8 * next.length;
      row.set(state, next);
      this.bytes += BYTES.step;
    }
    return next;
  }

  isReachable(state: number, kind: number): boolean {
    const row = (this.reachable[kind] ??= new Map<number, boolean>());
    let may = row.get(state);
    if (may === undefined) {
      may = this.model.pruningHints?.isReachable?.(this.states[state], this.samples[kind]!) ?? true;
      row.set(state, may);
      this.bytes += BYTES.step;
    }
    return may;
  }

  /** Returns the model's state for a state number. */
  stateOf(state: number): unknown {
    return this.states[state];
  }

  /** Returns the fingerprint for a state number. */
  textOfState(state: number): string | number {
    return this.texts[state]!;
  }

  private numberOf(state: unknown): number {
    const text = this.model.fingerprint(state);
    let number = this.numbers.get(text);
    if (number === undefined) {
      number = this.states.length;
      this.numbers.set(text, number);
      this.states.push(state);
      this.texts.push(text);
      this.alone.push([number]);
      this.bytes += BYTES.state + (typeof text === "string" ? BYTES.character * text.length : 0);
    }
    return number;
  }
}
