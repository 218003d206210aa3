/**
 * Turns an ordinary function into a statechart action. Any durable fields that the function changes are written to disk
 * before its messages are sent.
 */
import { enqueueActions } from "xstate";
import type { Effect, Message, NodeId, Operation, ReturnParams } from "../../sim/behavior.ts";
import type { RandomValue } from "../../sim/random.ts";
import type { Micros } from "../../sim/time.ts";
import type { Action } from "./chart.ts";
import { randomOf, monotonicOf, nowOf } from "./machine.ts";
import type { LogEvents } from "../logs.ts";
import { Draft } from "../../sim/statechart/draft.ts";
import type { ActionFrame } from "../../sim/statechart/stepper.ts";
import type { ProtocolNode, TimerOptions } from "./node.ts";
import { currentEvent, evaluateDelay, type Delays } from "./setup.ts";

/** For some durable fields, a function that returns the value to write to disk instead of the one in memory. */
export type WriteAs<C> = { readonly [K in keyof C]?: (context: C) => C[K] };

/** The parts of a protocol's definition that its actions need. */
export interface ActionConfig<C> {
  readonly durable: readonly (keyof C & string)[];
  /** Whether assigning to a durable field causes a disk write even if the value hasn't changed. */
  readonly writeUnchanged: boolean;
  readonly writeAs: WriteAs<C>;
  readonly delays: Delays<C>;
}

/** A disk write that `persist` has requested. Its values are filled in when the action ends. */
interface Write<C> {
  readonly fields: readonly (keyof C & string)[];
  readonly values: Record<string, unknown>;
  /**
   * Whether this write comes before all of the action's output. Output means sending a message or recording the start
   * or end of a client operation.
   */
  readonly isAhead: boolean;
}

/**
 * The `node` object that an action receives. Its methods update the node's context and append to the current step's
 * list of effects.
 */
class RunningNode<C extends object> implements ProtocolNode<Message, LogEvents, C> {
  readonly #frame: ActionFrame<C>;
  readonly #config: ActionConfig<C>;
  readonly #firstEffect: number;
  /**
   * The baseline for deciding which fields must be written to disk. It is the context at the start of the action, plus
   * any changes made with `persist: false`.
   */
  #clean: C;
  /** Whether the action has assigned a durable field. Most don't, which lets `commit` skip comparing them. */
  #isDirty = false;
  #hasSent = false;
  #writes: Write<C>[] | null = null;
  /**
   * The durable fields that the action has assigned so far, in order. Tracked only if the `writeUnchanged` option is
   * on.
   */
  #assigned: Set<keyof C & string> | null = null;

  constructor(frame: ActionFrame<C>, config: ActionConfig<C>) {
    this.#frame = frame;
    this.#config = config;
    this.#firstEffect = frame.effects.length;
    this.#clean = frame.context;
  }

  get context(): C {
    return this.#frame.context;
  }

  get now(): Micros {
    return nowOf(this.#frame.event);
  }

  get monotonic(): Micros {
    return monotonicOf(this.#frame.event);
  }

  get random(): RandomValue {
    return randomOf(this.#frame.event);
  }

  assign(changes: Partial<C>, options?: { readonly persist: boolean }): void {
    const frame = this.#frame;
    const before = frame.context;
    frame.context = frame.draft.change(before, changes);
    if (options?.persist === false) {
      // Don't write these fields to disk, unless an earlier `assign` in this action already changed them.
      for (const field in changes)
        if (before[field] === this.#clean[field])
          this.#clean = { ...this.#clean, [field]: changes[field] };
      return;
    }
    const { durable, writeUnchanged } = this.#config;
    for (const field in changes) {
      if (!durable.includes(field)) continue;
      this.#isDirty = true;
      if (writeUnchanged) (this.#assigned ??= new Set()).add(field);
    }
  }

  send(to: NodeId | readonly NodeId[], message: Message): void {
    this.#emitOutput(
      typeof to === "string"
        ? { type: "send", params: { to, message } }
        : { type: "broadcast", params: { to, message } },
    );
  }

  reply(message: Message): void {
    const { from, type } = this.#frame.event;
    if (from === undefined)
      throw new Error(`Can't reply to "${type}", because it isn't a message. Use node.send().`);
    this.send(from, message);
  }

  log(name: string, data?: unknown): void {
    const fields = data as Readonly<Record<string, unknown>> | undefined;
    this.#frame.effects.push({ type: "log", params: fields ? { name, data: fields } : { name } });
  }

  setTimer(label: string, delay: Micros, { id = label, data }: TimerOptions = {}): void {
    const event = data === undefined ? { type: label } : { type: label, ...data };
    this.#frame.effects.push({ type: "setTimer", params: { id, label, delay, event } });
  }

  cancelTimer(id: string): void {
    this.#frame.effects.push({ type: "cancelTimer", params: { id } });
  }

  restartTimer(
    label: string,
    delay = evaluateDelay(this.#config.delays, label, this.#frame),
  ): void {
    this.#frame.effects.push({ type: "restartTimer", params: { label, delay } });
  }

  call(op: number, operation: Operation): void {
    this.#emitOutput({ type: "call", params: { op, operation } });
  }

  return(result: ReturnParams): void {
    this.#emitOutput({ type: "return", params: result });
  }

  persist(...named: (keyof C & string)[]): void {
    const { durable } = this.#config;
    const unknown = named.find((field) => !durable.includes(field));
    if (unknown !== undefined)
      throw new Error(`Can't persist "${unknown}". The durable fields are: ${durable.join(", ")}.`);
    const values = {};
    const fields = named.length > 0 ? named : durable;
    (this.#writes ??= []).push({ fields, values, isAhead: !this.#hasSent });
    this.#frame.effects.push({ type: "persist", params: values });
  }

  /**
   * Completes the action's disk writes. Each `persist` call gets the final values of its fields. Modified durable
   * fields are also saved automatically, in one write placed before the action's other effects. That write skips any
   * field that `persist` saved before the first message was sent.
   */
  commit(): void {
    const clean = this.#clean;
    const { context, effects } = this.#frame;
    const writes = this.#writes;
    if (writes !== null)
      for (const { fields, values } of writes)
        for (const field of fields) values[field] = this.#diskValue(field);
    if (!this.#isDirty) return;

    const assigned = this.#assigned;
    let params: Record<string, unknown> | null = null;
    for (const field of assigned ?? this.#config.durable) {
      if (assigned === null && context[field] === clean[field]) continue;
      if (writes?.some(({ fields, isAhead }) => isAhead && fields.includes(field))) continue;
      (params ??= {})[field] = this.#diskValue(field);
    }
    if (params !== null) effects.splice(this.#firstEffect, 0, { type: "persist", params });
  }

  #diskValue(field: keyof C): unknown {
    const { context } = this.#frame;
    const convert = this.#config.writeAs[field];
    return convert ? convert(context) : context[field];
  }

  #emitOutput(effect: Effect): void {
    this.#hasSent = true;
    this.#frame.effects.push(effect);
  }
}

/**
 * Creates a statechart action that runs `body`. The action works both in compiled statecharts and in XState's
 * interpreter.
 */
export function createAction<C extends object, E>(
  config: ActionConfig<C>,
  body: (node: ProtocolNode<Message, LogEvents, C>, event: E) => void,
): Action<E> {
  function run(frame: ActionFrame<C>): void {
    const node = new RunningNode(frame, config);
    // The chart's type has already checked that this action is used only for events of type `E`.
    body(node, currentEvent(frame.event) as E);
    node.commit();
  }

  const interpreted = enqueueActions(({ context, event, enqueue }) => {
    const frame: ActionFrame<C> = { context: context as C, event, effects: [], draft: new Draft() };
    run(frame);
    for (const effect of frame.effects) enqueue(effect);
    if (frame.context !== context) enqueue.assign(() => frame.context);
  });
  // Expose `run` so that a compiled statechart can call it directly, without XState's action queue.
  return Object.assign(interpreted, { run });
}
