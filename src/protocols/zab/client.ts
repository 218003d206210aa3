/**
 * A client increments the counter at the leader and reads it at any server. Each request carries the latest zxid that
 * the client has seen.
 */
import {
  defineClient,
  drawAgain,
  happens,
  MILLISECOND,
  pick,
  SECOND,
  type ClientConfig,
} from "#sdk";
import { NO_ZXID, type Zxid } from "./history.ts";
import type { ReceivedMessage } from "./messages.ts";

export const clientConfig: ClientConfig = {
  servers: "server",
  thinkLow: 300 * MILLISECOND,
  thinkHigh: 1.2 * SECOND,
  attempt: 3.5 * SECOND,
  timeout: 8 * SECOND,
  retry: 200 * MILLISECOND,
};

export const clientNode = defineClient<ClientConfig, { readonly seen: Zxid }>({
  initialState: () => ({ seen: NO_ZXID }),
  nextOperation: (_, random) => ({ f: happens(drawAgain(random, 1), 0.2) ? "read" : "increment" }),
  firstTarget: ({ servers, target }, { f }, random) =>
    f === "read" ? pick(drawAgain(random, 2), servers) : target,
  requestFields: ({ seen }) => ({ seen }),
  onReply: ({ seen }, _, { zxid = seen }: ReceivedMessage<"ClientReply">) => ({ seen: zxid }),
});
