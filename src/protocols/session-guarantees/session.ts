/**
 * A client that roams: each operation goes to a server drawn by lot, as behind a load balancer. It keeps a session, in memory: a crash
 * ends it. A read that nobody answers goes to the next server. A write does not, for two servers would do it twice.
 */
import {
  advance,
  defineClient,
  drawAgain,
  join,
  nextDataOperation,
  pick,
  type ClientConfig,
  type ClientRequest,
  type NodeId,
  type VersionVector,
} from "#sdk";
import { needs, type Session } from "./guarantees.ts";
import type { ReplyDetails } from "./state.ts";

export interface SessionClientConfig extends ClientConfig {
  readonly keys: readonly string[];
  /** The key that it writes; it reads all. */
  readonly own: string;
}

/** What a session asks of a server. */
export interface SessionRequest extends ClientRequest {
  /** What the server must have seen before it does this. */
  readonly needs: VersionVector;
}

/** `config` of its node is {@link SessionClientConfig}. After each write of its workload it looks whether it is there. */
export const sessionClient = defineClient<SessionClientConfig, Session>({
  initialState: ({ settings: { rules } }) => ({ rules, read: {}, write: {} }),
  nextOperation({ id, op, operation, config: { keys, own } }, random) {
    if (operation?.f === "write") return { f: "read", key: operation.key! };
    const next = nextDataOperation({ type: "data", keys, reads: 0.5 }, random, op + 1, id);
    return next.f === "write" ? { ...next, key: own } : next;
  },
  firstTarget: ({ servers }, _, random): NodeId => pick(drawAgain(random, 5), servers),
  retryTarget: ({ operation, target }) => (operation!.f === "write" ? target : null),
  requestFields: (client) => ({ needs: needs(client, client.operation!.f) }),
  onReply({ operation, read, write }, _, { about }) {
    const { coordinator, stamp, seen } = about as unknown as ReplyDetails;
    return operation!.f === "write"
      ? { write: advance(write, coordinator, stamp!.counter) }
      : { read: join(read, seen) };
  },
});
