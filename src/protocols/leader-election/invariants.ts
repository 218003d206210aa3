/** What an election promises, judged by what nodes announce. Both papers assume that messages arrive, and in time. */
import {
  firstEventId,
  defineChecks,
  formatSeconds,
  maxLatency,
  MILLISECOND,
  nodeSelectors,
  SECOND,
  TRUE_RATE,
  violated,
  type Micros,
  type NodeId,
  type NodeState,
  type World,
} from "#sdk";
import { ELECTOR, strengthOf, type Elector } from "./election.ts";
import type { logEvents } from "./text.ts";

const { defineInvariant } = defineChecks<typeof logEvents>();
const { getContext } = nodeSelectors<Elector>(ELECTOR);

// ── The strongest wins ────────────────────────────────────────────────────────────────────────────────────────

interface Contest {
  /** When each node has called its last election. */
  readonly called: Readonly<Record<NodeId, Micros>>;
  /** When something last happened to a node, or to a message between two. */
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

/** Whether a message between the two is still on its way. */
const hasMessageInFlight = ({ packets }: World, a: NodeState, b: NodeState): boolean =>
  [...packets.values()].some(
    ({ from, to }) => (from === a.index && to === b.index) || (from === b.index && to === a.index),
  );

export const strongestWins = defineInvariant<Contest>({
  id: "strongest-wins",
  title: "Nobody wins against a stronger node that it could ask",
  eli5: "The tallest friend who is awake becomes captain, and no other.",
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
            strengthOf(other.spec.id) > strengthOf(node) &&
            other.status === "up" &&
            [node, other.spec.id, pairKey(node, other.spec.id)].every(
              (where) => (disturbed[where] ?? -1) < since,
            ) &&
            !hasMessageInFlight(world, winner, other),
        );
        if (!passedOver) return { called, disturbed };
        const { id: other } = passedOver.spec;
        return violated({
          eli5: `${node} calls itself captain, though ${other} is awake and taller.`,
          expert: `${node} has called an election at ${formatSeconds(since)} and declares itself leader, though ${other} is stronger and could be asked all the time.`,
          nodes: [node, other],
          events: [id],
        });
      },
    },
  },
});

// ── One leader in each connected group ────────────────────────────────────────────────────────────────────────

/** Longer than a message may take for the timeouts to be right. */
const LATE = 180 * MILLISECOND;

const isHealthy = ({ status, slow, clock: { rate } }: NodeState): boolean =>
  status === "up" && slow === 0 && rate > 0.9 * TRUE_RATE && rate < 1.1 * TRUE_RATE;

/** Whether the way from one to the other works; null where there is none. */
function linkWorks({ network }: World, from: NodeState, to: NodeState): boolean | null {
  const link = network.link(from.index, to.index);
  return (
    link &&
    !link.cut &&
    !link.held &&
    link.conditions.loss === 0 &&
    maxLatency(link.conditions.latency) <= LATE
  );
}

/** The groups of running nodes within which every way works, and none leads out. A ring is whole or no group at all. */
export function groupsIn(world: World): readonly (readonly NodeState[])[] {
  if (world.holdTimers) return [];
  const left = new Set(world.nodes.filter(({ status }) => status !== "crashed"));
  const least = world.settings.parameters["algorithm"] === "ring" ? world.nodes.length : 1;
  // A message that was sent during a fault can still be late after the repair.
  const waiting = new Set(
    [...world.packets.values()].filter(({ sent }) => world.time - sent > LATE).map(({ to }) => to),
  );
  const groups: NodeState[][] = [];
  for (const first of left) {
    const group = [first];
    left.delete(first);
    for (const one of group)
      for (const other of left)
        if (isLinked(world, one, other)) {
          group.push(other);
          left.delete(other);
        }
    const isWhole =
      group.length >= least &&
      group.every(
        (one) =>
          isHealthy(one) &&
          !waiting.has(one.index) &&
          group.every((other) => linkWorks(world, one, other) !== false),
      );
    if (isWhole) groups.push(group);
  }
  return groups;
}

const isLinked = ({ network }: World, a: NodeState, b: NodeState): boolean =>
  network.link(a.index, b.index)?.cut === false || network.link(b.index, a.index)?.cut === false;

/** Whether exactly one leads, and all know it. */
function isLed(group: readonly NodeState[]): boolean {
  const leaders = group.filter(({ stateName }) => stateName === "leader");
  return (
    leaders.length === 1 && group.every((one) => getContext(one)?.leader === leaders[0]!.spec.id)
  );
}

/** Nothing is on its way, and no timer runs: what is now stays so. A ring comes to rest, and then nobody asks its judge again. */
const isAtRest = ({ packets, nodes }: World): boolean =>
  packets.size === 0 && nodes.every(({ timers }) => timers.length === 0);

interface Calm {
  /** Since when somebody has been without the one leader, and nothing was done to the run; null: all is well. */
  readonly since: Micros | null;
  readonly checked: Micros;
}

/** An election that is lost with a crash is held again after the nodes' patience. */
const longestIn = (world: World): Micros =>
  Math.max(10 * SECOND, 3 * (getContext(world.nodes[0]!)?.timeout ?? 0));

export const oneLeader = defineInvariant<Calm>({
  id: "one-leader",
  title: "Each connected group gets exactly one leader",
  eli5: "Friends who can all talk to each other soon have one captain, and not two.",
  source: "Garcia-Molina 1982; Chang & Roberts 1979",
  start: () => ({ since: null, checked: 0 }),
  on: { intervention: (_, { time }) => ({ since: null, checked: time }) },
  step(calm, step, world) {
    const { time } = world;
    const atRest = isAtRest(world);
    if (time - calm.checked < SECOND / 2 && !atRest) return calm;
    const group = groupsIn(world).find((members) => !isLed(members));
    if (!group) return { since: null, checked: time };
    const since = calm.since ?? time;
    if (time - since <= longestIn(world) && !atRest) return { since, checked: time };
    const names = group.map(({ spec }) => spec.id);
    const leaders = group
      .filter(({ stateName }) => stateName === "leader")
      .map(({ spec }) => spec.id);
    const who = leaders.length === 0 ? "none" : leaders.join(", ");
    return violated({
      eli5: `${names.join(", ")} can all talk to each other, but they have not agreed on one captain.`,
      expert: `${names.join(", ")} are connected and undisturbed, but have not agreed on one leader since ${formatSeconds(since)}. Leaders: ${who}.`,
      nodes: names,
      events: [firstEventId(step)],
    });
  },
});
