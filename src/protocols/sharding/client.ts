/** A client caches the ranges that have answered it. It asks the directory about other keys, and after a timeout. */
import {
  defineClient,
  nextDataOperation,
  SECOND,
  withPlace,
  type ClientConfig,
  type ClientContext,
  type Operation,
} from "#sdk";
import { DIRECTORY, SHARD, type ReceivedMessage } from "./messages.ts";
import { assign, rangeAt, slotOf, type RangeMap } from "./ranges.ts";

export const keys = ["20", "80", "300", "420", "640", "900"];
/** The workload's keys. They're in the hot range, so that writes overlap with moves. */
const HOT_KEYS = ["20", "80"];

export const clientConfig: ClientConfig = {
  servers: SHARD,
  thinkLow: SECOND / 5,
  thinkHigh: 1.5 * SECOND,
  attempt: 2 * SECOND,
  timeout: 6 * SECOND,
  retry: SECOND / 20,
};

export interface Cache {
  readonly cache: RangeMap;
}

function targetFor(client: ClientContext & Cache, { f, key }: Operation) {
  const cached = f === "move" ? undefined : rangeAt(client.cache, slotOf(key!, client));
  return cached?.owner ?? DIRECTORY;
}

export const clientNode = defineClient<ClientConfig, Cache>({
  initialState: () => ({ cache: [] }),
  nextOperation: ({ op, id }, random) =>
    withPlace(
      nextDataOperation({ type: "data", keys: HOT_KEYS, reads: 0.4 }, random, op + 1, id),
      op + 1,
      id,
    ),
  firstTarget: targetFor,
  selectableServers: () => [],
  retryTarget: (client) =>
    client.target === DIRECTORY ? targetFor(client, client.operation!) : DIRECTORY,
  onReply: ({ cache }, _, { range }: ReceivedMessage<"ClientReply">) =>
    range ? { cache: assign(cache, range) } : {},
});
