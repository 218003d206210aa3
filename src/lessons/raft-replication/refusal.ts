/** Remembers why a candidate was refused, so that a picture can still say so after its log has caught up. */
import { logEventMatcher, type NodeId, type StepView, type VisualMetric } from "#sdk";
import type { logEvents } from "../../protocols/raft/text.ts";
import { tourServerOf } from "../../protocols/raft/tour.ts";

export interface Refusal {
  readonly candidate: NodeId;
  /** The servers that refused it because its log was behind. */
  readonly voters: readonly NodeId[];
  /** The booking that they had and it didn't. */
  readonly city: string;
}

const match = logEventMatcher<typeof logEvents>();

function record(refusal: Refusal | null, { node, events }: StepView): Refusal | null {
  for (const event of events) {
    const found = match(event, "pre-vote-refused");
    if (!node || found?.data.reason !== "log-behind") continue;
    const { candidate, theirLast } = found.data;
    const write = tourServerOf(node).log.findLast(({ isWrite }) => isWrite);
    if (!write || write.index <= theirLast.lastLogIndex) continue;
    const earlier = refusal?.candidate === candidate ? refusal.voters : [];
    return {
      candidate,
      voters: [...new Set([...earlier, found.node])].toSorted(),
      city: write.text,
    };
  }
  return refusal;
}

/** Extends a metric so that its figure knows about the latest refusal. */
export function withRefusal<M>(
  metricFor: (refusal: Refusal | null) => VisualMetric<M>,
): VisualMetric<readonly [M, Refusal | null]> {
  const metric = metricFor(null);
  return {
    id: metric.id,
    current: true,
    start: (world) => [metric.start(world), null],
    observe: ([state, refusal], step, world) => [
      metric.observe(state, step, world),
      record(refusal, step),
    ],
    read: () => [],
    figure: ([state, refusal], world) => metricFor(refusal).figure!(state, world),
  };
}
