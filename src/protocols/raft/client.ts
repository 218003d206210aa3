/**
 * A client of a Raft cluster (§8): asks the server that it believes to lead, and repeats a request under the same number, by
 * which the cluster knows what it has done already (Ongaro 2014, §6.3). A write whose answer never came may be in a log,
 * or a copy of its request on its way, and be committed later.
 */
import {
  defineClient,
  drawAgain,
  nextDataOperation,
  pick,
  type ClientConfig,
  type ClientStrategy,
  type NodeId,
} from "#sdk";
import { nextChange, type Workload } from "./workload.ts";

export interface RaftClientConfig extends ClientConfig {
  readonly workload: Workload;
  /** The voters at first, for an administrator; by default all servers. */
  readonly voters?: readonly NodeId[];
  /**
   * Whether the next operation starts at the server that a timed-out operation reached after several tries. A client whose
   * timeout is shorter than its search for the leader would otherwise skip the leader every time.
   */
  readonly keepsTarget?: true;
}

interface ClientState {
  readonly target?: NodeId;
  /** Who votes, as an administrator was last told. */
  readonly voters: readonly NodeId[];
}

export const raftClientStrategy: ClientStrategy<RaftClientConfig, ClientState> = {
  initialState: (_, config, servers) => ({ voters: config.voters ?? servers }),
  nextOperation: ({ config: { workload }, id, op, voters, servers, parameters }, random) =>
    workload.type === "data"
      ? nextDataOperation(workload, random, op + 1, id)
      : nextChange(workload, random, voters, servers, parameters["method"] === "joint"),
  // Where reads are served by any server, each is asked of another.
  firstTarget: ({ servers, target, parameters }, { f }, random) =>
    f === "read" && parameters["reads"] === "follower"
      ? pick(drawAgain(random, 7), servers)
      : target,
  onTimeout: ({ config, attempts, target }) =>
    config.keepsTarget && attempts > 3 ? { target } : {},
  onReply: ({ config }, value) =>
    config.workload.type === "membership" && typeof value === "string"
      ? { voters: value.split(" ") }
      : {},
};

/** A client of Raft servers. `config` of its node is {@link RaftClientConfig}. */
export const raftClient = defineClient(raftClientStrategy);
