/** How long the partitions of the group `mail` stand still, beside the time that is computed for one crash. */
import {
  defineChecks,
  nodeSelectors,
  parseDuration,
  SECOND,
  percentValue,
  durationValue,
  type Micros,
  type NodeState,
  type World,
} from "#sdk";
import type { Consumer } from "./consumer.ts";
import { BROKER } from "./messages.ts";
import { MAIL, topicIn } from "./metrics.ts";

const consumers = nodeSelectors<Consumer>("consumer");

/** By partition, its stops in the latest outage. An outage lasts until no partition stands still. */
type Stops = readonly (readonly Readonly<{ from: Micros; to: Micros | null }>[])[];

const isStalled = (stops: Stops[number]) => stops.at(-1)?.to === null;

/** A partition stands still unless its owner is ready to read it, owner and broker run, and no direction between them is cut. */
const stalledPartitions = (world: World): boolean[] =>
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

function computed({ settings: { parameters } }: World) {
  const [detection, pause] = [
    parseDuration(parameters["session"]!)!,
    parseDuration(parameters["setup"]!)!,
  ];
  const n = Number(parameters["consumers"]);
  const average =
    parameters["rebalancing"] === "eager" ? detection / n + pause : (detection + pause) / n;
  return { average, longest: detection + pause };
}

const seconds = (time: Micros) => `${(time / SECOND).toFixed(1)} s`;

export const rebalanceDowntime = defineChecks().defineMetric<Stops>({
  id: "standstill",
  start: (world) => topicIn(world).logs.map(() => []),
  step(before, _, world) {
    const stalled = stalledPartitions(world);
    if (before.every((stops, p) => isStalled(stops) === stalled[p])) return before;
    return (before.some(isStalled) ? before : before.map(() => [])).map(
      (stops: Stops[number], p) => {
        if (isStalled(stops) === stalled[p]) return stops;
        if (stalled[p]) return [...stops, { from: world.time, to: null }];
        return stops.with(-1, { ...stops.at(-1)!, to: world.time });
      },
    );
  },
  read: (all, world) => [
    percentValue("standing", "partitions standing still", all.filter(isStalled).length, all.length),
    durationValue("standstill", "last standstill, average", mean(all, world.time)),
  ],
  figure(all, world) {
    const from = Math.min(world.time, ...all.flat().map((stop) => stop.from));
    const { average, longest } = computed(world);
    const lines = all.map((stops, p) => ({
      label: `P${p}`,
      spans: stops.map((stop) => ({ ...stop, tone: "traitor" as const })),
    }));
    const below = all.some(isStalled)
      ? `Standing still now: ${all.filter(isStalled).length} of ${all.length}`
      : `Average: ${seconds(mean(all, world.time))} measured, ${seconds(average)} computed`;
    const to = Math.max(world.time, from + longest + 4 * SECOND);
    return { type: "times", title: "When each partition stands still", from, to, lines, below };
  },
});
