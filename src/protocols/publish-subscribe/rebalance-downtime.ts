/** Measures how long the partitions of the group `mail` are stalled, and computes the expected time for a single crash. */
import {
  defineChecks,
  nodeSelectors,
  SECOND,
  percentValue,
  durationValue,
  formulaNote,
  groupFault,
  isDisturbance,
  MILLISECOND,
  numberOf,
  type Bar,
  type Micros,
  type NodeState,
  type World,
  type StepView,
  type TraceEvent,
} from "#sdk";
import type { Consumer } from "./consumer.ts";
import { BROKER } from "./messages.ts";
import { MAIL, topicIn } from "./metrics.ts";

const consumers = nodeSelectors<Consumer>("consumer");

/** Each partition's stalls during the latest outage. An outage lasts until no partition is stalled. */
type Stops = readonly (readonly Readonly<{ from: Micros; to: Micros | null }>[])[];

const isStalled = (stops: Stops[number]) => stops.at(-1)?.to === null;

/** A partition is stalled unless its owner is ready to read it, the owner and the broker are running, and their link works both ways. */
export const stalledPartitions = (world: World): boolean[] =>
  topicIn(world).groups[MAIL]!.owners.map((owner, p) => {
    if (!owner) return true;
    const [node, broker] = [world.node(owner.id), world.node(BROKER)];
    const sends = (from: NodeState, to: NodeState) =>
      from.status === "up" && !world.network.link(from.index, to.index)!.cut;
    if (!sends(node, broker) || !sends(broker, node)) return true;
    return !consumers.getContext(node)?.claims.some((it) => it.partition === p && it.ready);
  });

const mean = (all: Stops, now: Micros): Micros =>
  all.flat().reduce((sum, { from, to }) => sum + (to ?? now) - from, 0) / all.length;

/** The formula ignores message delays, so it needs a network at least this fast. */
const MAX_DELAY = 20 * MILLISECOND;
const NOT_ONE_CRASH = "this wasn’t a single crash in a stable group";

/**
 * Computes the average stall time of an outage that begins in this step, in simulated µs. If an assumption of the
 * formula fails, returns it as a clause.
 */
function computed({ events }: StepView, world: World): Micros | string {
  const { parameters } = world.settings;
  const { members, owners, rebalancing } = topicIn(world).groups[MAIL]!;
  const crashed = events.find(({ type }) => type === "crash")?.node;
  const others = members.map(({ id }) => id).filter((id) => id !== crashed);
  const session = world.node(BROKER).timers.find(({ id }) => id === crashed);
  if (!session || rebalancing || others.length === members.length || others.length === 0)
    return NOT_ONE_CRASH;
  const fault = groupFault(world, [BROKER, ...others], { maxDelay: MAX_DELAY });
  if (fault !== null) return fault;
  if (numberOf(parameters["batch"]) > 1) return "consumers have to finish their batches first";
  const [detection, pause] = [session.time - world.time, numberOf(parameters["setup"])];
  // With equally loaded consumers, this fraction is 1/n.
  const lost = owners.filter((owner) => owner?.id === crashed).length / owners.length;
  return parameters["rebalancing"] === "eager"
    ? lost * detection + pause
    : lost * (detection + pause);
}

/** The workload doesn't affect who owns a partition, so changing it doesn't disturb an outage. */
const disturbs = (event: TraceEvent): boolean =>
  isDisturbance(event) &&
  !(
    event.type === "intervention" &&
    event.data.what.type === "set" &&
    event.data.what.parameter === "workload"
  );

const seconds = (time: Micros) => `${(time / SECOND).toFixed(1)} s`;

interface Outage {
  readonly stops: Stops;
  readonly expected: Micros | string;
}

export const rebalanceDowntime = defineChecks().defineMetric<Outage>({
  id: "standstill",
  start: (world) => ({ stops: topicIn(world).logs.map(() => []), expected: NOT_ONE_CRASH }),
  step(before, step, world) {
    const stalled = stalledPartitions(world);
    const isUnderWay = before.stops.some(isStalled);
    const expected = isUnderWay && step.events.some(disturbs) ? NOT_ONE_CRASH : before.expected;
    if (before.stops.every((stops, p) => isStalled(stops) === stalled[p]))
      return expected === before.expected ? before : { ...before, expected };
    const all = (isUnderWay ? before.stops : before.stops.map(() => [])).map(
      (stops: Stops[number], p) => {
        if (isStalled(stops) === stalled[p]) return stops;
        if (stalled[p]) return [...stops, { from: world.time, to: null }];
        return stops.with(-1, { ...stops.at(-1)!, to: world.time });
      },
    );
    return { stops: all, expected: isUnderWay ? expected : computed(step, world) };
  },
  read: ({ stops: all }, { time }) => [
    percentValue("standing", "partitions stalled", all.filter(isStalled).length, all.length, {
      kind: "current",
    }),
    durationValue(
      "standstill",
      "average stall, last outage",
      mean(all, time),
      all.some(isStalled) ? { measuredAt: time } : {},
    ),
  ],
  figure({ stops: all, expected }, { time, settings: { parameters } }) {
    const bars = all.map((stops, p): Bar => {
      const value = mean([stops], time) / SECOND;
      const severity = isStalled(stops) ? "bad" : "warning";
      return { label: `P${p}`, value, text: value.toFixed(0), severity };
    });
    const formula =
      typeof expected === "string"
        ? `. ${formulaNote(expected)}`
        : `, ${seconds(expected)} computed`;
    const below = all.some(isStalled)
      ? `Stalled now: ${all.filter(isStalled).length} of ${all.length}`
      : `Average: ${seconds(mean(all, time))} measured${formula}`;
    const longest = numberOf(parameters["session"]) + numberOf(parameters["setup"]);
    const max = Math.max(longest / SECOND, ...bars.map(({ value }) => value));
    const title = "Seconds that each partition stalled";
    return { type: "bars", title, direction: "columns", max, bars, below };
  },
});
