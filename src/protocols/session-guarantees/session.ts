/**
 * A client that roams: each operation goes to a server drawn by lot, as behind a load balancer. It keeps a session, in memory: a crash
 * ends it. A read that nobody answers goes to the next server. A write does not, for two servers would do it twice.
 * After a timeout, it avoids the servers that didn't answer until that kind of operation has succeeded again.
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
  type ClientContext,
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

interface Routing {
  /** The kinds of operation that have timed out and haven't succeeded since. */
  readonly unserved: readonly string[];
  /** The servers that didn't answer those operations. */
  readonly avoided: readonly NodeId[];
}

function afterTimeout(client: ClientContext & Routing): Routing {
  const { servers, target, attempts, operation, avoided, unserved } = client;
  // A read moves to the next server at each attempt, and the last of them hasn't had a full attempt's time.
  const last = servers.indexOf(target);
  const silent =
    operation!.f === "write" || attempts === 1
      ? [target]
      : Array.from({ length: attempts - 1 }, (_, i) =>
          servers.at((last - 1 - i) % servers.length)!,
        );
  const all = new Set([...avoided, ...silent]);
  return {
    unserved: [...new Set([...unserved, operation!.f])],
    avoided: all.size < servers.length ? [...all] : [],
  };
}

/** `config` of its node is {@link SessionClientConfig}. After each write of its workload it looks whether it is there. */
export const sessionClient = defineClient<SessionClientConfig, Session & Routing>({
  initialState: ({ settings: { rules } }) => ({
    rules,
    read: {},
    write: {},
    unserved: [],
    avoided: [],
  }),
  nextOperation({ id, op, operation, config: { keys, own } }, random) {
    if (operation?.f === "write") return { f: "read", key: operation.key! };
    const next = nextDataOperation({ type: "data", keys, reads: 0.5 }, random, op + 1, id);
    return next.f === "write" ? { ...next, key: own } : next;
  },
  firstTarget: ({ servers, avoided }, _, random): NodeId =>
    pick(
      drawAgain(random, 5),
      servers.filter((id) => !avoided.includes(id)),
    ),
  retryTarget: ({ operation, target }) => (operation!.f === "write" ? target : null),
  requestFields: (client) => ({ needs: needs(client, client.operation!.f) }),
  onReply({ operation, read, write, unserved: before, avoided }, _, { about }) {
    const { coordinator, stamp, seen } = about as unknown as ReplyDetails;
    const unserved = before.filter((f) => f !== operation!.f);
    const routing = { unserved, avoided: unserved.length === 0 ? [] : avoided };
    return operation!.f === "write"
      ? { ...routing, write: advance(write, coordinator, stamp!.counter) }
      : { ...routing, read: join(read, seen) };
  },
  onTimeout: afterTimeout,
});
