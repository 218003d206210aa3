/** Notices a run that would exhaust the memory or the time of the machine that simulates it. */
import { numeral, type NodeState, type World } from "#sdk";
import { componentOfNode } from "../design/design.ts";
import { isBroker, type Kind } from "../design/kinds.ts";
import type { Caller } from "../parts/caller.ts";
import { memoryOf, statsOf } from "../parts/component.ts";
import { tallyOf } from "./tally.ts";

export interface RunLimits {
  /** The calls and messages that can be in progress at once. A call counts at both of its ends. */
  readonly calls: number;
  /** The jobs that can wait in queues and logs. */
  readonly jobs: number;
  /** The keys that users can create. */
  readonly keys: number;
  /** The simulator's steps between two samples of the tally, which are a quarter of a simulated second apart. */
  readonly steps: number;
}

const RUN_LIMITS: RunLimits = {
  calls: 1_000_000,
  jobs: 2_000_000,
  keys: 500_000,
  steps: 750_000,
};

/** Returns a clause that says which limit a run has exceeded and what to change, or null if it's within all of them. */
export function runaway(world: World, limits = RUN_LIMITS): string | null {
  const tally = tallyOf(world);
  const sum = (count: Count) => world.nodes.reduce((total, node) => total + count(node), 0);
  const top = (count: Count) =>
    componentOfNode(world.nodes.reduce((a, b) => (count(b) > count(a) ? b : a)).spec.id);
  if (world.packets.size + sum(callsAt) > limits.calls)
    return `more than ${numeral(limits.calls)} calls and messages are in progress, and ${top(callsAt)} has the most; lower the traffic or the fan-out, or set timeouts and queue limits`;
  if (sum(jobsAt) > limits.jobs)
    return `more than ${numeral(limits.jobs)} jobs are waiting, and ${top(jobsAt)} has the most; add workers, or limit what it keeps`;
  if (tally.createdKeys > limits.keys)
    return `users have created more than ${numeral(limits.keys)} keys; lower their rate or their writes`;
  if (world.steps - tally.sampledStep > limits.steps)
    return `calls are multiplying too fast to simulate, and ${top((node) => statsOf(node)?.calls ?? 0)} has had the most; lower the traffic, the retries, or the fan-out`;
  return null;
}

type Count = (node: NodeState) => number;

function callsAt(node: NodeState): number {
  const memory = memoryOf(node);
  if (memory === null) return 0;
  const channels = (memory as { readonly caller?: Caller }).caller?.channels ?? [];
  const queued = memory.load(0).waiting - jobsAt(node);
  return channels.reduce((sum, { open }) => sum + open.size, queued + memory.agenda.size);
}

function jobsAt(node: NodeState): number {
  return isBroker(node.spec.kind as Kind) ? (memoryOf(node)?.load(0).waiting ?? 0) : 0;
}
