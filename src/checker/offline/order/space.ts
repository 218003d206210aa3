import type { AnyModel } from "../../models/model.ts";
import { initialState } from "../../models/starting.ts";
import type { HistoryOperation } from "../../operation.ts";
import { textOf } from "../../value.ts";

/** What it costs to remember a step, a state, and a character of its fingerprint (with the state itself), in bytes. */
const BYTES = { step: 64, state: 200, character: 6 };
const NONE: readonly number[] = [];

/**
 * A model's states and steps by number, each computed once: a search asks for the same step thousands of times.
 */
export class StateSpace {
  private readonly numbers = new Map<string | number, number>();
  private readonly states: unknown[] = [];
  private readonly texts: (string | number)[] = [];
  private readonly classes = new Map<string, number>();
  /** A proof asks many questions about the same operations. */
  private readonly classified = new Map<HistoryOperation, number>();
  private readonly samples: HistoryOperation[] = [];
  /** By class, then by state. */
  private readonly steps: (Map<number, readonly number[]> | undefined)[] = [];
  private readonly chances: (Map<number, boolean> | undefined)[] = [];
  /** Each state as a list of one, which most steps answer. */
  private readonly alone: (readonly number[])[] = [];
  private readonly effects: string[] = [];
  private readonly looking: boolean[] = [];
  /** An estimate of the memory that states and steps take. */
  bytes = 0;

  constructor(readonly model: AnyModel) {}

  /** The state in which the object of this key begins. */
  initialOf(key: string | null): number {
    return this.numberOf(initialState(this.model, key));
  }

  /** Operations with the same number do the same, whenever they happen. */
  classOf(op: HistoryOperation): number {
    const known = this.classified.get(op);
    if (known !== undefined) return known;
    const { f, key, input, output, outcome } = op;
    const { partition, byProcess } = this.model;
    const effect = `${f} ${partition === "whole" ? textOf(key) : ""} ${textOf(input)} ${byProcess ? textOf(op.process) : ""}`;
    const text = `${effect} ${outcome} ${textOf(output)}`;
    let number = this.classes.get(text);
    if (number === undefined) {
      number = this.samples.length;
      this.classes.set(text, number);
      this.samples.push(op);
      this.effects.push(effect);
      this.looking.push(this.model.readsOnly(op));
      this.steps.push(undefined);
      this.chances.push(undefined);
    }
    this.classified.set(op, number);
    return number;
  }

  /** The same for classes that would do the same if they were ok. */
  effectOf(kind: number): string {
    return this.effects[kind]!;
  }

  readsOnly(kind: number): boolean {
    return this.looking[kind]!;
  }

  /** The states after a state, by numbers; none when the operation cannot have had its answer there. */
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

  mayYet(state: number, kind: number): boolean {
    const row = (this.chances[kind] ??= new Map<number, boolean>());
    let may = row.get(state);
    if (may === undefined) {
      may = this.model.pruningHints?.mayYet?.(this.states[state], this.samples[kind]!) ?? true;
      row.set(state, may);
      this.bytes += BYTES.step;
    }
    return may;
  }

  /** A state as the model has it. */
  stateOf(state: number): unknown {
    return this.states[state];
  }

  /** The fingerprint of a state. */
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
