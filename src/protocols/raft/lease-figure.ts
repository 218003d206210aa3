/** Charts the lease that lets a leader answer a read alone, and the promises behind it. */
import {
  readMonotonic,
  SECOND,
  TRUE_RATE,
  type Clock,
  type Micros,
  type NodeId,
  type NodeState,
  type Timeline,
  type VisualMetric,
} from "#sdk";
import { leaseEnd } from "./reads.ts";
import { raftOf, serversOf } from "./selectors.ts";

type Span = NonNullable<ReturnType<typeof spanOf>>;

/** A server's latest lease or promise, the last one that ran out before it, and when it became the leader. */
interface Past {
  readonly latest?: Span;
  readonly earlier?: Span;
  /** When the unbroken series of renewals that ends in `latest` began. */
  readonly since?: Micros;
  readonly elected?: Micros;
}

/** How long the chart keeps a lease or promise after it has run out. */
const KEPT = 7 * SECOND;

/** Returns a server's past, brought up to the present. */
function updated({ latest, earlier, since, elected }: Past, node: NodeState, now: Micros): Past {
  const span = spanOf(node, now);
  const before = span && latest && latest.to <= span.from ? latest : earlier;
  const last = span ?? (latest && { ...latest, to: Math.min(latest.to, now) });
  const renews = span && latest?.tone === span.tone && span.from < latest.to;
  const began = span && !renews ? span.from : since;
  return {
    ...(last && { latest: last }),
    ...(began !== undefined && { since: began }),
    ...(before && { earlier: before }),
    ...(raftOf(node) && node.stateName === "leader" && { elected: elected ?? now }),
  };
}

/** Returns the time from the end of a lease to another server's election, or the time for which the two overlap. */
function handoverAfter(lease: Span, elected: Micros): Timeline["spans"][number] {
  return elected >= lease.to
    ? {
        from: lease.to,
        to: elected,
        tone: "plain",
        text: `outage: ${lengthOf(elected - lease.to)}`,
      }
    : { from: elected, to: lease.to, tone: "traitor", text: "overlap!" };
}

/** Draws each leader's lease and each follower's promise not to vote, in true time. */
export const leases: VisualMetric<Readonly<Record<NodeId, Past>>> = {
  id: "lease",
  current: true,
  start: () => ({}),
  observe: (pasts, { node }, world) =>
    node?.spec.kind === "server"
      ? { ...pasts, [node.spec.id]: updated(pasts[node.spec.id] ?? {}, node, world.time) }
      : pasts,
  read: () => [],
  figure(known, world) {
    const [servers, now] = [serversOf(world), world.time];
    const timeout = Math.max(0, ...servers.map((node) => raftOf(node)?.config.electionLow ?? 0));
    if (timeout === 0) return null;
    const pasts = servers.map((node) => updated(known[node.spec.id] ?? {}, node, now));
    const kept = pasts.map(({ earlier, latest }) =>
      [earlier, latest].flatMap((span) => (span && span.to > now - KEPT ? [span] : [])),
    );
    const from = Math.max(now - KEPT, Math.min(now, ...kept.flat().map((span) => span.from)));
    const to = Math.max(from + 1.5 * timeout, now + 0.3 * timeout);
    const elected = Math.max(...pasts.map((past) => past.elected ?? -Infinity));
    const oldLeases = kept.map((spans, i) =>
      pasts[i]!.elected === elected
        ? undefined
        : spans.find((span) => span.tone === "leader" && span.from < elected),
    );
    const lines = servers.map((node, i): Timeline => {
      const [{ latest, since = now }, lease] = [pasts[i]!, oldLeases[i]];
      // After a handover, the new bars include their renewals, so that they start where the gap ends.
      const spans = kept[i]!.map((span): Timeline["spans"][number] =>
        span === latest && since >= elected && oldLeases.some(Boolean)
          ? { ...span, from: since, text: span.tone === "leader" ? "lease" : "won’t vote" }
          : span,
      );
      if (lease) spans.push(handoverAfter(lease, elected));
      if (pasts[i]!.elected !== undefined && !spanOf(node, now))
        spans.push({ from: now, to, tone: "plain", text: "no lease", state: "open" });
      return {
        label: node.spec.id,
        spans: spans.map((span) => ({ ...span, from: Math.max(from, span.from) })),
      };
    });
    return { type: "times", title: "Lease and promises", from, to, lines };
  },
};

const percentOf = ({ rate }: Clock) => Math.round((100 * rate) / TRUE_RATE);

/** Returns a leader's latest lease or a follower's latest promise, or null if there is none. */
function spanOf(node: NodeState, now: Micros) {
  const raft = raftOf(node);
  if (!raft) return null;
  const at = (local: Micros) => trueTime(node.clock, local, now);
  const percent = percentOf(node.clock);
  const speed = percent === 100 ? "" : ` (clock at ${percent}%)`;
  if (node.stateName === "leader") {
    const end = leaseEnd(raft);
    if (end === null) return null;
    return {
      from: at(raft.confirmed!),
      to: at(end),
      tone: "leader",
      text: `lease: ${lengthOf(at(end) - at(raft.confirmed!))}${speed}`,
    } as const;
  }
  if (raft.lastHeard === null) return null;
  const to = at(raft.lastHeard + raft.config.electionLow);
  const text = `won’t vote: ${lengthOf(to - at(raft.lastHeard))}${speed}`;
  return { from: at(raft.lastHeard), to, tone: "follower", text } as const;
}

const lengthOf = (span: Micros) => `${Number((span / SECOND).toFixed(1))} s`;

/** Returns the true time at which a monotonic clock shows `local`, assuming that its rate doesn't change. */
function trueTime(clock: Clock, local: Micros, now: Micros): Micros {
  return now + ((local - readMonotonic(clock, now)) * TRUE_RATE) / clock.rate;
}
