/** How long the leader may answer reads alone, beside how long the others have promised to elect nobody else: in true time. */
import {
  readMonotonic,
  TRUE_RATE,
  type Clock,
  type Micros,
  type NodeState,
  type Timeline,
  type VisualMetric,
  type World,
} from "#sdk";
import { leaseEnd } from "./reads.ts";
import { became, raftOf, serversOf } from "./selectors.ts";

/** When each server was elected last. */
type Elected = Readonly<Record<string, Micros>>;

export const leases: VisualMetric<Elected> = {
  id: "lease",
  start: () => ({}),
  observe: (elected, step, { time }) =>
    step.node && became(step, "leader") > 0 ? { ...elected, [step.node.spec.id]: time } : elected,
  read: () => [],
  figure(elected, world) {
    const lines = serversOf(world).map((server) => lineOf(server, world, elected));
    const from = Math.min(...lines.flatMap(({ spans }) => spans.map((span) => span.from)));
    if (from === Infinity) return null;
    const longest = Math.max(
      ...serversOf(world).map((node) => raftOf(node)?.config.electionLow ?? 0),
    );
    return { type: "times", title: "Lease and promises", from, to: from + 1.5 * longest, lines };
  },
};

function lineOf(node: NodeState, { time }: World, elected: Elected): Timeline {
  const { id } = node.spec;
  const raft = raftOf(node);
  const at = (local: Micros) => trueTime(node.clock, local, time);
  const line = (...spans: Timeline["spans"]): Timeline => ({ label: id, spans });
  if (!raft) return line();
  if (node.stateName !== "leader") {
    const { lastHeard, config } = raft;
    if (lastHeard === null) return line();
    const to = at(lastHeard + config.electionLow);
    return line({ from: at(lastHeard), to, tone: "follower", text: "elects nobody else" });
  }
  const end = leaseEnd(raft);
  return end === null
    ? line({ from: elected[id] ?? time, to: null, tone: "leader", text: "elected", state: "open" })
    : line({ from: at(raft.confirmed!), to: at(end), tone: "leader", text: "answers alone" });
}

/** When the node's monotonic clock shows this, at the rate that it runs at now. */
function trueTime(clock: Clock, local: Micros, now: Micros): Micros {
  return now + ((local - readMonotonic(clock, now)) * TRUE_RATE) / clock.rate;
}
