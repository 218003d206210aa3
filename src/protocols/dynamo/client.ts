/**
 * A client sends each request to a random home replica of the key, as a load balancer would (DeCandia 2007 §4.5).
 * After a coordinator fails, the client avoids it for a few operations, and uses any other node if no home replica is
 * left. It never retries a request, because another coordinator would apply a write again with a newer timestamp.
 */
import {
  defineClient,
  drawAgain,
  nextDataOperation,
  pick,
  withPlace,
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
  /** The fraction of operations that are reads, from 0 to 1. */
  readonly reads: number;
}

interface ClientState {
  /** For each node that timed out or missed its quorum, the number of the operation that failed. */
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
  const usable = (nodes: readonly NodeId[]) =>
    nodes.filter((node) => op - (silent[node] ?? -avoided) >= avoided);
  const nodes = [usable(home), usable(config.ring), home].find((nodes) => nodes.length > 0)!;
  return pick(drawAgain(random, 5), nodes);
}

const avoidTarget = ({ silent, target, op }: ClientContext & ClientState) => ({
  silent: { ...silent, [target]: op },
});

/** A client of the store. Its `config` is a {@link DynamoClientConfig}. */
export const dynamoClient = defineClient<DynamoClientConfig, ClientState>({
  initialState: () => ({ silent: {} }),
  nextOperation: ({ id, op, config: { keys, reads } }, random) =>
    withPlace(nextDataOperation({ type: "data", keys, reads }, random, op + 1, id), op + 1, id),
  firstTarget: choose,
  onRejection: avoidTarget,
  onTimeout: avoidTarget,
});
