/** A figure that shows why a leader can answer a read alone: it holds a lease. */
import {
  figureMetric,
  readMonotonic,
  SECOND,
  TRUE_RATE,
  type Clock,
  type Micros,
  type NodeState,
  type Timeline,
} from "#sdk";
import { leaseEnd } from "./reads.ts";
import { raftOf, serversOf } from "./selectors.ts";

/** Draws each leader's lease and each follower's promise not to vote, in true time. */
export const leases = figureMetric("lease", (world) => {
  const servers = serversOf(world);
  const timeout = Math.max(0, ...servers.map((node) => raftOf(node)?.config.electionLow ?? 0));
  if (timeout === 0) return null;
  const spans = servers.map((node) => spanOf(node, world.time));
  const earliest = Math.min(world.time, ...spans.map((span) => span?.from ?? Infinity));
  // The axis moves on once the present nears its end, so that an isolated server can't hold it in the past.
  const from = Math.max(earliest, world.time - 1.4 * timeout);
  const to = from + 1.5 * timeout;
  const lines = servers.map((node, i): Timeline => {
    const span = spans[i];
    const label = node.spec.id;
    if (span)
      return { label, spans: span.to > from ? [{ ...span, from: Math.max(from, span.from) }] : [] };
    if (!raftOf(node) || node.stateName !== "leader") return { label, spans: [] };
    return {
      label,
      spans: [{ from: world.time, to, tone: "plain", text: "no lease", state: "open" }],
    };
  });
  return { type: "times", title: "Lease and promises", from, to, lines };
});

/** Returns a leader's latest lease or a follower's latest promise, or null if there is none. */
function spanOf(node: NodeState, now: Micros) {
  const raft = raftOf(node);
  if (!raft) return null;
  const at = (local: Micros) => trueTime(node.clock, local, now);
  const percent = Math.round((100 * node.clock.rate) / TRUE_RATE);
  const speed = percent === 100 ? "" : ` (clock at ${percent}%)`;
  if (node.stateName === "leader") {
    const end = leaseEnd(raft);
    if (end === null) return null;
    return {
      from: at(raft.confirmed!),
      to: at(end),
      tone: "leader",
      text: `lease: ${lengthOf(end - raft.confirmed!)}${speed}`,
    } as const;
  }
  if (raft.lastHeard === null) return null;
  const to = at(raft.lastHeard + raft.config.electionLow);
  const text = `won’t vote: ${lengthOf(raft.config.electionLow)}${speed}`;
  return { from: at(raft.lastHeard), to, tone: "follower", text } as const;
}

const lengthOf = (span: Micros) => `${Number((span / SECOND).toFixed(1))} s`;

/** Returns the true time at which a monotonic clock shows `local`, assuming that its rate doesn't change. */
function trueTime(clock: Clock, local: Micros, now: Micros): Micros {
  return now + ((local - readMonotonic(clock, now)) * TRUE_RATE) / clock.rate;
}
