/** A test cluster with a coordinator, three participants, and two idle clients. */
import { lesson, MILLISECOND, SECOND, type LessonScenario, type LinkConditions } from "#sdk";
import { bareParameter, bareRule } from "../../../sim/testing/bare.ts";
import { bookingClient, type BookingClientConfig } from "../client.ts";
import type { CoordinatorConfig } from "../coordinator-state.ts";
import { coordinator } from "../coordinator.ts";
import { atomicCommitment } from "../invariants.ts";
import { blocking, messagesPerCommit } from "../metrics.ts";
import type { ParticipantConfig } from "../participant-state.ts";
import { participant } from "../participant.ts";
import { bookingOperations } from "../topology.ts";
import { commitRenderers } from "../view.ts";

const coordinatorDefaults: CoordinatorConfig = { voteTimeout: 1.5 * SECOND, resend: 0.6 * SECOND };

const participantDefaults: ParticipantConfig = {
  good: "rooms",
  places: { mon: 3, tue: 3 },
  free: { mon: 2, tue: 2 },
  decisionTimeout: SECOND,
  ask: 0.8 * SECOND,
};

const idleClientConfig: BookingClientConfig = {
  servers: "coordinator",
  days: ["mon", "tue"],
  reads: 0,
  bookings: 1,
  thinkLow: 1_000 * SECOND,
  thinkHigh: 2_000 * SECOND,
  attempt: 2 * SECOND,
  timeout: 5 * SECOND,
  retry: 0.2 * SECOND,
};

/** Creates the cluster. Every link has the given latency, which defaults to 10 ms. */
export function commitCluster(
  latency: LinkConditions["latency"] = { type: "fixed", value: 10 * MILLISECOND },
  clientConfig: Partial<BookingClientConfig> = {},
): LessonScenario {
  const mergedClientConfig = { ...idleClientConfig, ...clientConfig };
  return lesson({
    id: "cluster",
    nodes: [
      { id: "tm", kind: "coordinator", behavior: coordinator, config: coordinatorDefaults },
      ...["p1", "p2", "p3"].map((id) => ({
        id,
        kind: "participant",
        behavior: participant,
        config: participantDefaults,
      })),
      { id: "c1", kind: "client", behavior: bookingClient, config: mergedClientConfig },
      { id: "c2", kind: "client", behavior: bookingClient, config: mergedClientConfig },
    ],
    links: () => ({ latency }),
    keys: ["mon", "tue"],
    layout: {},
    legend: [],
    operations: bookingOperations,
    renderers: commitRenderers,
    parameters: [
      bareParameter("termination", "coordinator", "cooperative"),
      bareParameter("unwilling", "nobody", "p1", "p2", "p3"),
    ],
    rules: ["unanimity", "log-before-vote", "log-before-decide", "wait-when-prepared"].map(
      bareRule,
    ),
    monitors: atomicCommitment,
    metrics: [blocking, messagesPerCommit],
  });
}
