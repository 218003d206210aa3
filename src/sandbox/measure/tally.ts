/** Everything that the Sandbox measures. It's updated in place after every step. */
import {
  logEventMatcher,
  MILLISECOND,
  Mutable,
  readMonotonic,
  type Micros,
  type NodeId,
  type NodeState,
  type StepView,
  type World,
} from "#sdk";
import type { RequestData } from "../components/users.ts";
import { isBroker, isService, isStore, KINDS, type Kind } from "../design/kinds.ts";
import type { Caller } from "../parts/caller.ts";
import { memoryOf, statsOf } from "../parts/component.ts";
import type { NodeConfig } from "../parts/config.ts";
import { CREATED, type Reason } from "../parts/contract.ts";
import type { SandboxScenario } from "../scenario.ts";
import { REASONS, type LOGS } from "../text.ts";
import { Anomalies, type Example } from "./anomalies.ts";
import { AnswerChecker, type Returned } from "./answers.ts";
import { bucketOf, emptyHistogram } from "./histogram.ts";
import { LostWriteChecker } from "./lost-writes.ts";
import { MessageChecker } from "./messages.ts";

/** The time between samples, in simulated µs. */
const INTERVAL = 250 * MILLISECOND;
/** The live figures cover this many intervals. */
const WINDOW = 8;

/** The requests that failed for one reason at one node. */
export interface FailureCount {
  readonly reason: Reason;
  readonly node: NodeId;
  readonly count: number;
  readonly latest: Example;
}

/** The totals of one node's end of a wire. */
export interface WireSample {
  readonly attempts: number;
  readonly retries: number;
  readonly waitTime: Micros;
}

/** The totals of one node. `sent` counts its calls to each other node. */
export interface NodeSample {
  readonly calls: number;
  readonly failed: number;
  readonly hits: number;
  readonly misses: number;
  readonly busyTime: Micros;
  /** The length of its queue at that moment. */
  readonly waiting: number;
  readonly sent: Readonly<Record<NodeId, number>>;
  /** Its wires, by the name of the callee. */
  readonly wires: Readonly<Record<string, WireSample>>;
}

/** The totals of a run at one moment. The difference between two samples describes the time between them. */
export interface Sample {
  readonly time: Micros;
  readonly served: number;
  readonly failed: number;
  /** The sum of the served requests' latencies, in simulated µs. */
  readonly latency: Micros;
  readonly latencies: ArrayLike<number>;
  /** The cost so far, in dollars per hour times simulated µs. */
  readonly spent: number;
  readonly failures: ReadonlyMap<string, FailureCount>;
  /** The nodes' totals, by node index. */
  readonly nodes: readonly NodeSample[];
}

/** The sample before anything has happened. */
export const START: Sample = {
  time: 0,
  served: 0,
  failed: 0,
  latency: 0,
  latencies: [],
  spent: 0,
  failures: new Map(),
  nodes: [],
};

const logged = logEventMatcher<typeof LOGS>();

export class Tally extends Mutable {
  readonly anomalies = new Anomalies();
  readonly answers = new AnswerChecker(this.anomalies);
  readonly lostWrites = new LostWriteChecker(this.anomalies);
  readonly messages = new MessageChecker(this.anomalies);
  /** The samples in the recent window, oldest first. */
  readonly samples: Sample[] = [START];
  /** The IDs of the latest requests that got a wrong answer. */
  readonly wrongAnswers: { readonly client: NodeId; readonly op: number }[] = [];
  /** The number of keys that users may have created. */
  createdKeys = 0;
  /** The step at which the latest sample was taken. */
  sampledStep = 0;
  /** What had been spent when the cost per hour last changed. */
  private cost = { spent: 0, rate: 0, since: 0 };
  private nextSampleAt = INTERVAL;
  private readonly latencies = emptyHistogram();
  private readonly failures = new Map<string, FailureCount>();

  observe({ node, events }: StepView, world: World): void {
    const kind = node?.spec.kind;
    if (kind === "users") {
      for (const event of events) if (event.type === "return") this.count(event, world);
    } else if (kind === "external") {
      for (const event of events) {
        const charge = logged(event, "charged-again");
        if (charge)
          this.anomalies.add(
            "double-charges",
            charge.data.request,
            event,
            () => `${charge.node} charged the same request a second time.`,
          );
      }
    } else if (node && isStore(kind as Kind)) this.lostWrites.observe(node, events, world);
    else if (node && isBroker(kind as Kind)) this.messages.observeBroker(node, events);
    else if (node && isService(kind as Kind)) this.messages.observeConsumer(node, events, world);
    if (node === null || changesState(events)) this.updateCost(world);
    if (world.time < this.nextSampleAt) return;
    this.nextSampleAt = (Math.floor(world.time / INTERVAL) + 1) * INTERVAL;
    this.sampledStep = world.steps;
    this.samples.push(this.sample(world));
    while (this.samples[1]!.time < this.nextSampleAt - WINDOW * INTERVAL) this.samples.shift();
  }

  /** Returns the totals at the present moment. */
  sample(world: World): Sample {
    const { time, counters, nodes } = world;
    return {
      time,
      served: counters.ok,
      failed: counters.failed + counters.unknown,
      latency: counters.latency,
      latencies: new Uint32Array(this.latencies),
      spent: this.spentBy(time),
      failures: new Map(this.failures),
      nodes: nodes.map((node) => sampleNode(node, time)),
    };
  }

  private spentBy(time: Micros): number {
    const { spent, rate, since } = this.cost;
    return spent + rate * (time - since);
  }

  private updateCost(world: World): void {
    const rate = costNow(world);
    if (rate !== this.cost.rate)
      this.cost = { spent: this.spentBy(world.time), rate, since: world.time };
  }

  private count(event: Returned, { network }: World): void {
    const { op, outcome, began, data, operation } = event.data;
    if (operation.f === "write" && outcome !== "fail" && operation.key!.startsWith(CREATED))
      this.createdKeys++;
    if (outcome === "ok") {
      this.latencies[bucketOf(event.time - began)]!++;
      const { design } = network.scenario as SandboxScenario;
      if (
        this.answers.check(event, design) &&
        this.wrongAnswers.push({ client: event.node!, op }) > 40
      )
        this.wrongAnswers.shift();
      return;
    }
    // When the users' own node crashes, the simulator ends their requests with a reason of its own.
    const given = data as RequestData;
    const reason =
      given.reason !== null && Object.hasOwn(REASONS, given.reason) ? given.reason : "reset";
    const node = given.failedAt ?? event.node!;
    const key = `${reason} ${node}`;
    const count = (this.failures.get(key)?.count ?? 0) + 1;
    this.failures.set(key, {
      reason,
      node,
      count,
      latest: { request: op, time: event.time, event: event.id, node: event.node },
    });
  }
}

/** A change of state follows right after the event that started the step. */
function changesState(events: StepView["events"]): boolean {
  return events[1]?.type === "stateName";
}

/** Returns whether a node is one of its component's instances or replicas, and is running, booting, or crashed. */
export function isProvisioned({ spec, stateName, status }: NodeState): boolean {
  const { kind, removed, pooled } = spec.config as NodeConfig;
  return (
    spec.kind === kind && (status === "crashed" ? !removed && !pooled : stateName !== "stopped")
  );
}

/** Returns the cost of the provisioned nodes, in dollars per hour. */
export function costNow({ nodes }: World): number {
  return nodes.reduce(
    (sum, node) =>
      sum + (isProvisioned(node) ? KINDS[(node.spec.config as NodeConfig).kind].cost : 0),
    0,
  );
}

function sampleNode(node: NodeState, time: Micros): NodeSample {
  const { calls = 0, failed = 0, hits = 0, misses = 0 } = statsOf(node) ?? {};
  const memory = memoryOf(node);
  const caller = (memory as { readonly caller?: Caller } | null)?.caller;
  const now = readMonotonic(node.clock, time);
  const load = memory?.load(now);
  const wires = (caller?.channels ?? []).map((channel) => [
    channel.config.to,
    { attempts: channel.attempts, retries: channel.retries, waitTime: channel.waitTime(now) },
  ]);
  const targets = caller?.targets.values() ?? [];
  const sent = Object.fromEntries([...targets].map((target) => [target.id, target.calls]));
  return {
    calls,
    failed,
    hits,
    misses,
    busyTime: load?.busyTime ?? 0,
    waiting: load?.waiting ?? 0,
    sent,
    wires: Object.fromEntries(wires),
  };
}

/** Returns the tally of a Sandbox run. Don't keep it, because later steps change it. */
export function tallyOf(world: World): Tally {
  return world.metrics[0] as Tally;
}
