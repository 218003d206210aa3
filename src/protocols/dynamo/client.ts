/**
 * A client of the store: asks one of the nodes that a key belongs to, drawn at random, as behind a load balancer (DeCandia 2007 §4.5). It avoids
 * for a few operations a node that has not answered it or has found no quorum; when nobody of a key's home is left, it asks any other node. It never repeats a
 * request: another coordinator would do a write a second time, as something newer.
 */
import {
  defineClient,
  drawAgain,
  nextDataOperation,
  pick,
  type ClientConfig,
  type ClientContext,
  type NodeId,
  type Operation,
  type RandomValue,
} from "#sdk";
import { homeOf } from "./ring.ts";

export interface DynamoClientConfig extends ClientConfig {
  readonly ring: readonly NodeId[];
  readonly keys: readonly string[];
  /** Share of reads in the workload, 0 to 1. */
  readonly reads: number;
}

interface ClientState {
  /** Nodes that timed out or found no quorum, with the operation of which they heard last. */
  readonly silent: Readonly<Record<NodeId, number>>;
}

/** A node that failed is avoided for this many operations, or for N if that is more. */
const AVOIDED = 5;

function choose(
  { op, silent, config, parameters }: ClientContext<DynamoClientConfig> & ClientState,
  { key = "" }: Operation,
  random: RandomValue,
): NodeId {
  const home = homeOf(key, config.ring, Number(parameters["n"]));
  const avoided = Math.max(AVOIDED, home.length);
  const fit = (nodes: readonly NodeId[]) =>
    nodes.filter((node) => op - (silent[node] ?? -avoided) >= avoided);
  const nodes = [fit(home), fit(config.ring), home].find((nodes) => nodes.length > 0)!;
  return pick(drawAgain(random, 5), nodes);
}

const avoidTarget = ({ silent, target, op }: ClientContext & ClientState) => ({
  silent: { ...silent, [target]: op },
});

/** A client of the store. `config` of its node is {@link DynamoClientConfig}. */
export const dynamoClient = defineClient<DynamoClientConfig, ClientState>({
  initialState: () => ({ silent: {} }),
  nextOperation: ({ id, op, config: { keys, reads } }, random) =>
    nextDataOperation({ type: "data", keys, reads }, random, op + 1, id),
  firstTarget: choose,
  onRejection: avoidTarget,
  onTimeout: avoidTarget,
});
