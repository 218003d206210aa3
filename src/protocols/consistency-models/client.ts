/**
 * Somebody who uses the replica at hand, and no other. What it thinks of depends on the seed and on how much it has asked before, and on nothing
 * that a store does: so the same seed asks the same of every store. An unanswered request is sent again, under its number.
 */
import {
  defineClient,
  drawAgain,
  nextDataOperation,
  type ClientConfig,
  type NodeId,
  type RandomValue,
} from "#sdk";

export interface StoreClientConfig extends ClientConfig {
  /** The replica at hand. */
  readonly home: NodeId;
  readonly keys: readonly string[];
  /** Share of reads in the workload, 0 to 1. */
  readonly reads: number;
}

interface ClientState {
  /** The chance of its start, from which all that it thinks of is drawn. */
  readonly start: RandomValue;
}

/** A client of one replica. `config` of its node is {@link StoreClientConfig}. */
export const storeClient = defineClient<StoreClientConfig, ClientState>({
  initialState: ({ random }) => ({ start: random }),
  servers: ({ home }) => [home],
  nextOperation: ({ id, op, start, config: { keys, reads } }) =>
    nextDataOperation({ type: "data", keys, reads }, drawAgain(start, op + 1), op + 1, id),
});
