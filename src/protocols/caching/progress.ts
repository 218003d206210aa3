/** When a web server must be served. What it needs depends on its latest operation and on the write policy. */
import {
  clientsServed,
  groupFault,
  MILLISECOND,
  nodeSelectors,
  SECOND,
  type NodeId,
  type World,
} from "#sdk";
import { LEASE_TIMEOUT, ttlIn, type Cache } from "./cache.ts";
import { QUERY } from "./database.ts";
import { TIMEOUT, type WebServer } from "./web-server.ts";

const webServers = nodeSelectors<WebServer>("client");
const caches = nodeSelectors<Cache>("cache");

/** A write takes up to four messages, which have to arrive before the web server gives up. */
const LIMITS = { maxDelay: 600 * MILLISECOND };
/** A web server bypasses a cache that is slower than this. */
const CACHE_LIMITS = { maxDelay: 49 * MILLISECOND };

/** Single flight makes readers wait for the lease holder, even if that web server can’t fill the cache. */
function loaderFault(world: World, loader: NodeId): string | null {
  // The four messages of a refill have to arrive before the lease or the copy expires.
  const limits = { maxDelay: (Math.min(LEASE_TIMEOUT, ttlIn(world.settings)) - QUERY) / 4 };
  const fault =
    groupFault(world, [loader, "db"], limits) ?? groupFault(world, [loader, "cache"], limits);
  return fault && `${loader} got the lease and can’t fill the cache (${fault})`;
}

function blockedBy(world: World, id: NodeId): string | null {
  const node = world.node(id);
  const link = (from: NodeId, to: NodeId) => groupFault(world, [from, to], LIMITS);
  if (webServers.getContext(node)?.operation?.f === "write") {
    const policy = world.settings.parameters["policy"];
    if (policy === "write-back") return link(id, "cache");
    return link(id, "cache") ?? link(policy === "cache-aside" ? id : "cache", "db");
  }
  if (groupFault(world, [id, "cache"], CACHE_LIMITS) !== null && link(id, "db") !== null)
    return link(id, "db");
  const { copy, loader } = caches.getContext(world.node("cache")) ?? {};
  if (copy && node.stateName !== "busy.loading") return null;
  const isWaiting = loader && loader.id !== id && node.stateName !== "busy.loading";
  return link(id, "db") ?? (isWaiting ? loaderFault(world, loader.id) : null);
}

export const progress = clientsServed({ within: TIMEOUT + SECOND / 2, blockedBy });
