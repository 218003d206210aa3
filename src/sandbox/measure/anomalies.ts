/** Counts the wrong results of a run. Unlike a violated invariant, an anomaly doesn't stop the run. */
import { Mutable, type EventId, type Micros, type NodeId, type TraceEvent } from "#sdk";

export const ANOMALIES = ["lost-writes", "stale-reads", "double-charges", "oversold"] as const;
export type Anomaly = (typeof ANOMALIES)[number];

/** A moment that can be replayed. */
export interface Example {
  /** The ID of the user's request that was affected. */
  readonly request: number;
  readonly time: Micros;
  readonly event: EventId;
  /** The node where it was noticed. */
  readonly node: NodeId | null;
}

export interface AnomalyCount {
  readonly count: number;
  /** The first example, with a sentence that says what happened. */
  readonly first: (Example & { readonly text: string }) | null;
  /** When the latest one happened, in simulated µs. */
  readonly latest: Micros | null;
}

const NONE: AnomalyCount = { count: 0, first: null, latest: null };

export class Anomalies extends Mutable {
  counts = Object.fromEntries(ANOMALIES.map((id) => [id, NONE])) as Readonly<
    Record<Anomaly, AnomalyCount>
  >;

  /** Counts one anomaly. `describe` is called only for the first of its kind. */
  add(
    anomaly: Anomaly,
    request: number,
    { id, time, node }: Pick<TraceEvent, "id" | "time" | "node">,
    describe: () => string,
  ): void {
    const { count, first } = this.counts[anomaly];
    const example = first ?? { request, time, event: id, node, text: describe() };
    this.counts = { ...this.counts, [anomaly]: { count: count + 1, first: example, latest: time } };
  }
}
