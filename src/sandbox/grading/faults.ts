/** Turns a challenge's events into ordinary script lines, by looking at the run when each one is due. */
import { formatDuration, MILLISECOND, SECOND, type Micros, type NodeState, type World } from "#sdk";
import type { Service } from "../components/service.ts";
import type { TestEvent, Victim } from "../content/challenges/challenge.ts";
import { isService, isStore, NETWORK, type Kind, type ServerSettings } from "../design/kinds.ts";
import { valueOf } from "../design/settings.ts";
import type { SandboxNode } from "../nodes.ts";
import { memoryOf, statsOf } from "../parts/component.ts";
import type { SqlNode } from "../stores/sql.ts";
import type { Store } from "../stores/store.ts";
import type { Trial } from "./trial.ts";

/** How long a fault waits for its worst moment, so that a design can't pass by being idle at the right time. */
const MAX_WAIT = SECOND;
/** The wait for unshipped writes is longer, because a circuit breaker can keep a store idle for seconds at a time. */
const MAX_WAIT_FOR_WRITES = 5 * SECOND;
/** A leader crashes once it's this many writes ahead of its followers. */
const LEAD = 3;

const specOf = (node: NodeState) => node.spec as SandboxNode;

/** Applies an event to a trial that has been played to the event's time, and schedules the event's end. */
export function inject(trial: Trial, event: TestEvent): void {
  if (event.type === "set") return trial.act(`set ${event.setting} ${event.value}`);
  const [start, end] = linesFor(trial, event);
  const { until } = event;
  const later =
    until === undefined
      ? []
      : end.map((line) => `at ${formatDuration(Math.round(until * SECOND))} ${line}`);
  if (start.length > 0) trial.act([...start, ...later].join("\n"));
}

function linesFor(
  trial: Trial,
  event: Exclude<TestEvent, { readonly type: "set" }>,
): readonly [start: string[], end: string[]] {
  const { world } = trial;
  if (event.type === "isolate") {
    const { region } = specOf(leaderOf(world));
    const inside = world.nodes.map(specOf).filter(({ kind }) => kind !== "users");
    const sides = [true, false].map((isCut) =>
      inside.filter((spec) => (spec.region === region) === isCut).map(({ id }) => id),
    );
    return sides[1]!.length === 0
      ? [[], []]
      : [[`partition ${sides.map((ids) => ids.join(" ")).join(" | ")}`], ["heal"]];
  }
  if (event.type === "lag") {
    const leader = leaderOf(world);
    const follower = busiest(
      running(world, isStore).filter((node) => node !== leader),
      "calls",
    );
    const links = follower
      ? specOf(follower)
          .config.members.filter((id) => id !== follower.spec.id)
          .map((id) => `${id}>${follower.spec.id}`)
      : [];
    const lines = (latency: string) => links.map((link) => `latency ${link} ${latency}`);
    return [lines(event.by), lines(valueOf(NETWORK, {}, "latency"))];
  }
  const id = victimOf(trial, event.victim)?.spec.id;
  return id === undefined
    ? [[], []]
    : [[`${event.type} ${id}`], [`${event.type === "crash" ? "restart" : "resume"} ${id}`]];
}

function victimOf(trial: Trial, victim: Victim): NodeState | undefined {
  if (victim === "leader") {
    const isAsynchronous = (node: NodeState) =>
      (memoryOf(node) as SqlNode).config.settings.replication === "async";
    if (running(trial.world, (kind) => kind === "sql").filter(isAsynchronous).length > 1)
      waitForUnshippedWrites(trial);
    return leaderOf(trial.world);
  }
  if (victim === "cache")
    return busiest(
      running(trial.world, (kind) => kind === "cache"),
      "hits",
    );
  const instances = () =>
    running(trial.world, () => true).filter(
      (node) => specOf(node).config.component === victim.instanceOf,
    );
  const [first] = instances();
  if (first === undefined || !isService(specOf(first).config.kind)) return first;
  waitFor(trial, MAX_WAIT, () => instances().some(isMidway));
  return busiest(instances().filter(isMidway), "calls") ?? busiest(instances(), "calls");
}

function waitFor(trial: Trial, limit: Micros, isDue: () => boolean): void {
  const latest = trial.world.time + limit;
  while (trial.world.time < latest && !isDue()) trial.playTo(trial.world.time + MILLISECOND);
}

/** A lead that lasts for a millisecond can't be one whose writes are already on their way to a replica. */
function waitForUnshippedWrites(trial: Trial): void {
  let streak = 0;
  waitFor(
    trial,
    MAX_WAIT_FOR_WRITES,
    () => (streak = leadOf(trial.world) >= LEAD ? streak + 1 : 0) > 1,
  );
}

/** Returns how many more writes a SQL primary has applied than any of its replicas. */
function leadOf(world: World): number {
  const [most = 0, next = 0] = running(world, isStore)
    .map((node) => (memoryOf(node) as SqlNode).data.table.summary.writes)
    .sort((a, b) => b - a);
  return most - next;
}

/** Returns whether an instance is working on one request and waiting for the result of another's call. */
function isMidway(node: NodeState): boolean {
  const service = memoryOf(node) as Service;
  const calling = service.caller.channels.reduce((sum, { open }) => sum + open.size, 0);
  const working = service.load(0).busy - (service.config.settings.blocking === "yes" ? calling : 0);
  return calling > 0 && working > 0;
}

function leaderOf(world: World): NodeState {
  const nodes = running(world, isStore);
  const termOf = (node: NodeState) =>
    (memoryOf(node) as Store<ServerSettings>).authority?.term ?? -1;
  const newest = Math.max(...nodes.map(termOf));
  return busiest(
    nodes.filter((node) => termOf(node) === newest),
    "calls",
  )!;
}

/** Returns the running instances and replicas of some kinds, without helpers such as autoscalers. */
function running({ nodes }: World, isWanted: (kind: Kind) => boolean): NodeState[] {
  return nodes.filter((node) => {
    const { kind, config } = specOf(node);
    return (
      kind === config.kind &&
      isWanted(config.kind) &&
      node.status !== "crashed" &&
      node.stateName !== "stopped"
    );
  });
}

function busiest(nodes: readonly NodeState[], by: "calls" | "hits"): NodeState | undefined {
  return nodes.toSorted((a, b) => statsOf(b)![by] - statsOf(a)![by])[0];
}
