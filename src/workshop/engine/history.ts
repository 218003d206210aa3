/**
 * Makes a mutable process look immutable. A process's state is its latest snapshot plus the inputs since then. The live
 * processes are only a cache: one that is at another state restores the snapshot and replays the inputs.
 */
import type { NodeId } from "../../sim/behavior.ts";
import type { SourceLine } from "../../sim/program.ts";
import type { Compiled } from "./compile.ts";
import { linesIn } from "./failure.ts";
import { parseJson } from "./json.ts";
import { Process, type Input, type Output } from "./process.ts";
import type { Snapshot } from "./snapshot.ts";

export interface History {
  readonly snapshot: Snapshot;
  /** The latest input since the snapshot and the history before it. Both are null if the snapshot is current. */
  readonly input: Input | null;
  readonly before: History | null;
  /** The cost of replaying the inputs since the snapshot, where a typical input counts as 1. */
  readonly replayCost: number;
}

/** The replay cost at which a snapshot is due. */
const SNAPSHOT_SPACING = 768;
/** The replay cost of one unit of work. */
const WORK_COST = 8;
/** The snapshot bytes that each unit of replay cost pays for. A program that changes more memory is saved less often. */
const SNAPSHOT_BUDGET = 2_048;

/** The key of the process that repeats steps for {@link Processes.stackOf}. No node has this ID. */
const SPARE = "";

export class Processes {
  /** The history of a process that hasn't started. */
  readonly empty: History;
  readonly #live = new Map<NodeId, { readonly process: Process; at: History | null }>();

  constructor(private readonly compiled: Compiled) {
    this.empty = { snapshot: compiled.snapshot, input: null, before: null, replayCost: 0 };
  }

  /** Runs one step. If the output has a `problem`, the returned history must not be used. */
  step(node: NodeId, before: History, input: Input): { history: History; output: Output } {
    const live = this.#seek(node, before);
    const output = live.process.step(input);
    if (output.problem) return { history: before, output };
    const { snapshot } = before;
    const replayCost = before.replayCost + 1 + WORK_COST * output.work;
    live.at =
      replayCost < Math.max(SNAPSHOT_SPACING, snapshot.ownBytes / SNAPSHOT_BUDGET)
        ? { snapshot, input, before, replayCost }
        : { snapshot: live.process.snapshot(snapshot), input: null, before: null, replayCost: 0 };
    return { history: live.at, output };
  }

  /** Repeats a step to find the calls that wrote one line of its output, innermost first. The first line is 0. */
  stackOf(before: History, input: Input, line: number): SourceLine[] {
    const { process } = this.#seek(SPARE, before);
    process.traceSends();
    const stacks = parseJson(process.step(input).stacks);
    const stack: unknown = Array.isArray(stacks) ? stacks[line] : null;
    return typeof stack === "string" ? linesIn(stack, this.compiled.program) : [];
  }

  /** Brings a node's process to a state. It then counts as being at no state, until its next step succeeds. */
  #seek(node: NodeId, history: History) {
    let live = this.#live.get(node);
    if (!live) this.#live.set(node, (live = { process: new Process(this.compiled), at: null }));
    const { at } = live;
    live.at = null;
    if (at === history) return live;
    const inputs: Input[] = [];
    let from = history;
    for (; from !== at && from.before; from = from.before) inputs.push(from.input!);
    if (from !== at) live.process.restore(from.snapshot);
    for (const input of inputs.reverse()) live.process.step(input);
    return live;
  }
}
