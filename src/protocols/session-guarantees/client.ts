/**
 * A client that sends each operation to a random server, as if through a load balancer. Its session is in memory, so a
 * crash ends it. It retries a read at the next server, but not a write, which two servers could both apply. After a
 * timeout, it avoids the servers that didn't answer until that kind of operation succeeds again.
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
import { dateAt } from "../consistency-models/words.ts";
import { needs, type Session } from "./guarantees.ts";
import { detailsOf } from "./state.ts";

export interface SessionClientConfig extends ClientConfig {
  readonly keys: readonly string[];
  /** The only key that the client writes on its own. It reads all of them. */
  readonly own: string;
  /** The clients that write that key, in order. They write different dates, so no value is written twice. */
  readonly writers: readonly NodeId[];
}

/** A request that carries its session's requirement. */
export interface SessionRequest extends ClientRequest {
  /** The vector that the server must cover before it runs the operation. */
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

/** A client that reads back each of its writes. The node's `config` must be a {@link SessionClientConfig}. */
export const sessionClient = defineClient<SessionClientConfig, Session & Routing>({
  initialState: ({ settings: { rules } }) => ({
    rules,
    read: {},
    write: {},
    unserved: [],
    avoided: [],
  }),
  nextOperation({ id, op, operation, config: { keys, own, writers } }, random) {
    if (operation?.f === "write") return { f: "read", key: operation.key! };
    const next = nextDataOperation({ type: "data", keys, reads: 0.5 }, random, op + 1, id);
    // A read follows every write, so at most every second operation needs a new value.
    const value = dateAt((op >> 1) * writers.length + writers.indexOf(id));
    return next.f === "write" ? { ...next, key: own, value } : next;
  },
  firstTarget: ({ servers, avoided }, _, random): NodeId =>
    pick(
      drawAgain(random, 5),
      servers.filter((id) => !avoided.includes(id)),
    ),
  retryTarget: ({ operation, target }) => (operation!.f === "write" ? target : null),
  requestFields: (client) => ({ needs: needs(client, client.operation!.f) }),
  onReply({ operation, read, write, unserved: before, avoided }, _, { about }) {
    const { coordinator, stamp, seen } = detailsOf(about);
    const unserved = before.filter((f) => f !== operation!.f);
    const routing = { unserved, avoided: unserved.length === 0 ? [] : avoided };
    return operation!.f === "write"
      ? { ...routing, write: advance(write, coordinator, stamp!.counter) }
      : { ...routing, read: join(read, seen) };
  },
  onTimeout: afterTimeout,
});
