/** Checks that a Raft cluster serves its clients while its timing requirement holds (Ongaro & Ousterhout 2014, §5.6). */
import {
  anyFault,
  clientsServed,
  isVoter,
  leaderFault,
  ruleOn,
  votersOnly,
  type ClientConfig,
  type Configuration,
  type LessonScenario,
  type Monitor,
  type NodeId,
  type NodeSpec,
  type World,
} from "#sdk";
import { leaderOf, raftOf, SERVER, serversOf } from "./selectors.ts";
import type { RaftConfig } from "./state.ts";

/** Adds the progress check to a lesson. Its time limit follows from the timeouts and size of each variant. */
export function withProgressCheck(scenario: LessonScenario): LessonScenario {
  const monitorsFor = (nodes: readonly NodeSpec[]) => [...scenario.monitors, progressOf(nodes)];
  return {
    ...scenario,
    monitors: monitorsFor(scenario.nodes),
    variant(choices, seed) {
      const variant = scenario.variant?.(choices, seed) ?? {};
      return { ...variant, monitors: monitorsFor(variant.nodes ?? scenario.nodes) };
    },
  };
}

function progressOf(nodes: readonly NodeSpec[]): Monitor {
  const servers = nodes.filter(({ kind }) => kind === SERVER);
  const { electionLow, electionHigh, heartbeat } = servers[0]!.config as RaftConfig;
  const { attempt, timeout } = nodes[servers.length]!.config as ClientConfig;
  // One election timeout has to fit two rounds of voting, or a heartbeat interval and a round trip. One attempt of a
  // client has to fit a commit, which takes four hops.
  const maxDelay = Math.floor(
    Math.min(electionLow / 4, (electionLow - heartbeat) / 2, attempt / 4),
  );
  const limits = { maxDelay };
  return clientsServed({
    // Larger clusters split their votes more often, and a client may first try every server of a failed minority.
    within: (servers.length + 2) * electionHigh + (servers.length >> 1) * attempt + timeout,
    guaranteed: (settings) =>
      ruleOn(settings, "pre-vote") &&
      ruleOn(settings, "check-quorum") &&
      settings.parameters["random-timeouts"] !== "off",
    served: ({ outcome, data }) => outcome === "ok" || isRejectedChange(data?.["reason"]),
    blockedBy(world, client) {
      if (maxDelay <= 0) return "the election timeout isn’t longer than the heartbeat interval";
      // This shortcut keeps the check cheap in a healthy cluster.
      return anyFault(world, limits) === null ? null : clusterFault(world, client, maxDelay);
    },
  });
}

const REJECTIONS: ReadonlySet<unknown> = new Set([
  "unknown server",
  "change under way",
  "no own commit",
  "nobody left",
  "not one server",
  "catch up failed",
]);

/** The rejection of a membership change goes through the log, so it shows that the cluster works. */
function isRejectedChange(reason: unknown): boolean {
  return REJECTIONS.has(reason);
}

function clusterFault(world: World, client: NodeId, maxDelay: number): string | null {
  const leader = leaderOf(world);
  for (const { voters, outgoing } of configurationsInUse(world, leader))
    for (const members of outgoing.length === 0 ? [voters] : [voters, outgoing]) {
      const fault = leaderFault(world, client, leader, { members, maxDelay });
      if (fault !== null) return fault;
    }
  return null;
}

/** Returns the leader's configuration or, during an election, that of each running server that can win it. */
function configurationsInUse(world: World, leader: NodeId | null): readonly Configuration[] {
  if (leader !== null) return [raftOf(world.node(leader))!.members.configuration];
  const running = serversOf(world).flatMap((node) => raftOf(node) ?? []);
  const voters = running.filter(({ id, members }) => isVoter(members.configuration, id));
  if (voters.length > 0) return voters.map(({ members }) => members.configuration);
  const all = serversOf(world).map(({ spec }) => spec.id);
  const { voters: first = all } = serversOf(world)[0]!.spec.config as RaftConfig;
  return [votersOnly(first)];
}
