/** The safety and liveness properties of an election. Both papers assume that every message arrives on time. */
import {
  firstEventId,
  defineChecks,
  formatSeconds,
  MILLISECOND,
  nodeSelectors,
  SECOND,
  violated,
  anyFault,
  groupFault,
  HOLDS,
  isDisturbance,
  isIdle,
  listOf,
  notChecked,
  notGuaranteed,
  type Micros,
  type NodeId,
  type NodeState,
  type World,
  type CheckResult,
  type EventId,
} from "#sdk";
import { ELECTOR, rankOf, type ElectionConfig, type Elector } from "./state.ts";
import type { logEvents } from "./text.ts";

const { defineInvariant, defineMonitor } = defineChecks<typeof logEvents>();
const { getContext } = nodeSelectors<Elector>(ELECTOR);

// ── The highest ID wins ───────────────────────────────────────────────────────────────────────────────────────

interface Contest {
  /** When each node started its latest election. */
  readonly called: Readonly<Record<NodeId, Micros>>;
  /** The time of the latest fault at each node and between each pair of nodes. */
  readonly disturbed: Readonly<Record<string, Micros>>;
}

const pairKey = (a: NodeId, b: NodeId): string => [a, b].toSorted().join(" ");

const disturb = (contest: Contest, where: string, time: Micros): Contest => ({
  ...contest,
  disturbed: { ...contest.disturbed, [where]: time },
});
const touch = (
  contest: Contest,
  { node, time }: { readonly node: NodeId; readonly time: Micros },
) => disturb(contest, node, time);

/** Returns whether a message between the two nodes is in flight. */
const hasMessageInFlight = ({ packets }: World, a: NodeState, b: NodeState): boolean =>
  [...packets.values()].some(
    ({ from, to }) => (from === a.index && to === b.index) || (from === b.index && to === a.index),
  );

export const highestWins = defineInvariant<Contest>({
  id: "strongest-wins",
  title: "No node wins while a higher node is reachable",
  eli5: "Only the tallest friend who’s awake becomes captain.",
  source: "Garcia-Molina 1982; Chang & Roberts 1979",
  start: () => ({ called: {}, disturbed: {} }),
  on: {
    crash: touch,
    restart: touch,
    pause: touch,
    resume: touch,
    drop: (contest, { node, peer, time }) => disturb(contest, pairKey(node, peer), time),
    log: {
      called: (contest, _, { node, time }) => ({
        ...contest,
        called: { ...contest.called, [node]: time },
      }),
      won({ called, disturbed }, _, { node, id }, world) {
        const since = called[node] ?? 0;
        const winner = world.node(node);
        const passedOver = world.nodes.find(
          (other) =>
            rankOf(other.spec.id) > rankOf(node) &&
            other.status === "up" &&
            [node, other.spec.id, pairKey(node, other.spec.id)].every(
              (where) => (disturbed[where] ?? -1) < since,
            ) &&
            !hasMessageInFlight(world, winner, other),
        );
        if (!passedOver) return { called, disturbed };
        const { id: other } = passedOver.spec;
        return violated({
          eli5: `${node} says, “I’m the captain!” But ${other} is awake and taller.`,
          expert: `${node} declares itself the leader, although ${other} has a higher ID and has been reachable since the election started at ${formatSeconds(since)}.`,
          nodes: [node, other],
          events: [id],
        });
      },
    },
  },
});

// ── One leader in each connected group ────────────────────────────────────────────────────────────────────────

/** The longest message delay that the bully's timeouts allow for. */
const LATE = 180 * MILLISECOND;

const timeoutIn = ({ nodes }: World): Micros => (nodes[0]!.spec.config as ElectionConfig).timeout;

export const isRing = ({ settings }: World): boolean => settings.parameters["algorithm"] === "ring";

/** Returns the longest delay that the timeouts allow for. A node on the ring waits for up to two and a half rounds. */
export function maxDelayIn(world: World): Micros {
  return isRing(world) ? (3 * timeoutIn(world)) / (8 * world.nodes.length) : LATE;
}

/** Running nodes that can reach each other, directly or through others. */
interface Group {
  readonly members: readonly NodeState[];
  /** The assumption that fails within the group, or null if the group has to agree on a leader. */
  readonly fault: string | null;
}

/** Divides the nodes that haven't crashed into connected groups. */
export function groupsIn(world: World): readonly Group[] {
  const left = new Set(world.nodes.filter(({ status }) => status !== "crashed"));
  const groups: Group[] = [];
  for (const first of left) {
    const members = [first];
    left.delete(first);
    for (const one of members)
      for (const other of left)
        if (isLinked(world, one, other)) {
          members.push(other);
          left.delete(other);
        }
    groups.push({ members, fault: faultIn(world, members) });
  }
  return groups;
}

const idsOf = (nodes: readonly NodeState[]): NodeId[] => nodes.map(({ spec }) => spec.id);

/** The bully needs a healthy, fully connected group. The ring needs every node and link. */
function faultIn(world: World, members: readonly NodeState[]): string | null {
  const limits = { maxDelay: maxDelayIn(world) };
  const fault = isRing(world) ? anyFault(world, limits) : groupFault(world, idsOf(members), limits);
  if (fault !== null) return fault;
  // A message that was sent during a fault can still be late after the repair.
  for (const { sent, to } of world.packets.values())
    if (world.time - sent > limits.maxDelay && members.includes(world.nodes[to]!))
      return `a message to ${world.nodes[to]!.spec.id} is late`;
  return null;
}

const isLinked = ({ network }: World, a: NodeState, b: NodeState): boolean =>
  network.link(a.index, b.index)?.cut === false || network.link(b.index, a.index)?.cut === false;

/** Returns whether the group has exactly one leader and every member knows it. */
function isLed(group: readonly NodeState[]): boolean {
  const leaders = group.filter(({ stateName }) => stateName === "leader");
  return (
    leaders.length === 1 && group.every((one) => getContext(one)?.leader === leaders[0]!.spec.id)
  );
}

interface Leadership {
  /** When a group was first seen without an agreed leader, counting from the last disturbance. Null if all have one. */
  readonly unledSince: Micros | null;
  /** The same, but only for groups without a fault. */
  readonly dueSince: Micros | null;
  readonly checked: Micros;
  readonly result: CheckResult;
}

/** Returns how long a group may take to agree, which includes retrying an election that a crash interrupted. */
const longestIn = (world: World): Micros => Math.max(10 * SECOND, 3 * timeoutIn(world));

const ELECTING = notChecked("the nodes still have time to agree on a leader");

function disagreement({ members }: Group, since: Micros, event: EventId) {
  const nodes = idsOf(members);
  const leaders = idsOf(members.filter(({ stateName }) => stateName === "leader"));
  return {
    eli5: `${listOf(nodes)} haven’t agreed on one captain.`,
    expert: `${listOf(nodes)} are connected, but haven’t agreed on one leader since ${formatSeconds(since)}. Leaders: ${listOf(leaders) || "none"}.`,
    nodes,
    events: [event],
  };
}

export const oneLeader = defineMonitor<Leadership>({
  id: "one-leader",
  title: "Each connected group gets exactly one leader",
  eli5: "Friends who can all talk to each other soon have exactly one captain.",
  source: "Garcia-Molina 1982; Chang & Roberts 1979",
  start: () => ({ unledSince: null, dueSince: null, checked: 0, result: ELECTING }),
  step(state, step, world) {
    const { time } = world;
    if (state.result.verdict === "violated" && state.result.guaranteed !== false) return state;
    const disturbed = step.events.some(isDisturbance);
    // An idle ring takes no more steps, so it will never elect a leader that it doesn't have now.
    const idle = isIdle(world);
    if (time - state.checked < SECOND / 2 && !idle && !disturbed) return state;
    const groups = groupsIn(world);
    const unled = groups.filter(({ members }) => !isLed(members));
    const due = unled.find(({ fault }) => fault === null);
    const since = (known: Micros | null) => (disturbed ? time : (known ?? time));
    const unledSince = unled.length > 0 ? since(state.unledSince) : null;
    const dueSince = due ? since(state.dueSince) : null;
    const next = (result: CheckResult) => ({ unledSince, dueSince, checked: time, result });
    const isOverdue = (from: Micros) => idle || time - from > longestIn(world);
    if (due && isOverdue(dueSince!))
      return next(violated(disagreement(due, dueSince!, firstEventId(step))).result);
    const excused = unled.find(({ fault }) => fault !== null);
    if (excused && isOverdue(unledSince!)) {
      const evidence = disagreement(excused, unledSince!, firstEventId(step));
      return next(notGuaranteed(evidence, excused.fault!));
    }
    if (groups.length === 0) return next(notChecked("every node is down"));
    const fault = groups.find((group) => group.fault !== null)?.fault;
    return next(fault ? notChecked(fault) : due ? ELECTING : HOLDS);
  },
  check: ({ result }) => result,
});

// ── At most one leader overall ────────────────────────────────────────────────────────────────────────────────────

/** Returns the running nodes that act as the leader. */
export const leadersIn = ({ nodes }: World): NodeId[] =>
  nodes
    .filter(({ status, stateName }) => status !== "crashed" && stateName === "leader")
    .map(({ spec }) => spec.id);

/** The bully algorithm doesn't guarantee this property, because even a restart briefly leaves two leaders. */
export const noSplitBrain = defineMonitor<CheckResult>({
  id: "no-split-brain",
  title: "At most one node leads at a time",
  eli5: "The whole team never has two captains at the same time.",
  source: "Garcia-Molina 1982; Chang & Roberts 1979",
  guaranteed: ({ parameters }) => parameters["algorithm"] === "ring",
  start: () => HOLDS,
  step(result, step, world) {
    const nodes = leadersIn(world);
    if (nodes.length < 2) return HOLDS;
    if (result.nodes?.join() === nodes.join()) return result;
    return violated({
      eli5: `${listOf(nodes)} each wear a crown.`,
      expert: `More than one node acts as the leader: ${listOf(nodes)}.`,
      nodes,
      events: [firstEventId(step)],
    }).result;
  },
  check: (result) => result,
});
