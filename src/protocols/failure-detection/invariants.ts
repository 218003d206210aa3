/**
 * Completeness and accuracy, in forms that a finite run can violate. Each is checked at the monitoring node's own
 * steps, using its clock.
 */
import {
  defineChecks,
  formatSpan,
  readMonotonic,
  violated,
  checkedUnless,
  nodeFault,
  type World,
} from "#sdk";
import { CHANDRA_TOUEG, type logEvents } from "./text.ts";
import { members, timeoutOf, watchOf } from "./machine.ts";

const { defineInvariant } = defineChecks<typeof logEvents>();
const common = { source: CHANDRA_TOUEG, start: () => null };

const crashesAreSuspected = defineInvariant<null>({
  ...common,
  id: "completeness",
  title: "Completeness: a crashed node is suspected",
  eli5: "If a friend has fallen asleep, everyone notices.",
  on: {
    timer(_, { node, id }, world) {
      const watcher = world.node(node);
      const context = members.getContext(watcher);
      const now = readMonotonic(watcher.clock, world.time);
      const missed = context?.watches.find(
        (watch) =>
          !watch.suspected &&
          now - watch.last > timeoutOf(context, watch) &&
          world.node(watch.peer).status === "crashed",
      );
      if (!missed) return null;
      return violated({
        eli5: `${missed.peer} is asleep, and ${node} hasn’t noticed.`,
        expert: `${missed.peer} has crashed, but ${node} still trusts it after ${formatSpan(now - missed.last)} of silence.`,
        nodes: [node, missed.peer],
        events: [id],
      });
    },
  },
});

/** Completeness is checked when a node's timers fire, so it can't be checked at a node that isn't running normally. */
function watcherFault(world: World): string | null {
  const watchers = world.nodes.filter(({ status }) => status !== "crashed");
  if (watchers.length === 0) return "every node is down";
  if (watchers.length === world.nodes.length) return null;
  return watchers.reduce<string | null>(
    (fault, { spec }) => fault ?? nodeFault(world, spec.id),
    null,
  );
}

export const completeness = checkedUnless(crashesAreSuspected, watcherFault);

/** Without this invariant, a detector that suspects every node forever would pass. */
export const mistakesEnd = defineInvariant<null>({
  ...common,
  id: "mistakes-end",
  title: "A heartbeat ends a suspicion",
  eli5: "If you hear a friend knock, you stop thinking they’re asleep.",
  step(_, { node, events }) {
    const context = members.getContext(node);
    const arrival = events.find(({ type }) => type === "deliver");
    if (!context || !arrival || !watchOf(context, arrival.peer!).suspected) return null;
    return violated({
      eli5: `${arrival.peer} just knocked, but ${arrival.node} still says, “Asleep!”`,
      expert: `${arrival.node} received a heartbeat from ${arrival.peer} but still suspects it.`,
      nodes: [arrival.node!, arrival.peer!],
      events: [arrival.id],
    });
  },
});

/** No complete detector can guarantee accuracy if delays are unbounded. */
export const accuracy = defineInvariant<null>({
  ...common,
  id: "accuracy",
  title: "Accuracy: only crashed nodes are suspected",
  eli5: "You never say “asleep” about a friend who is awake.",
  guaranteed: () => false,
  on: {
    log: {
      suspected: (_, { peer }, { node, id }, world) =>
        world.node(peer).status === "crashed"
          ? null
          : violated({
              eli5: `${node} said that ${peer} was asleep, but ${peer} was awake.`,
              expert: `${node} suspected ${peer} while ${peer} was alive.`,
              nodes: [node],
              events: [id],
            }),
    },
  },
});
