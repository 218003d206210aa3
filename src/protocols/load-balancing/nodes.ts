/** Builds the nodes of a load-balanced service: the clients, the balancer, and the servers. */
import type { Micros, NodeSpec, OperationSpec } from "#sdk";
import { balancerNode } from "./balancer.ts";
import { clientPoolNode, type ClientPoolConfig } from "./client.ts";
import { serverNode, type ServerConfig } from "./server.ts";
import { BALANCER, CLIENTS, SERVER, type BalancerConfig } from "./state.ts";

/** The size and timing of the service. Times are in µs on each node's clock. */
export interface BalancedService {
  readonly servers: number;
  /** The mean service time of one request at full speed. */
  readonly service: Micros;
  /** The time between health checks. */
  readonly interval: Micros;
  /** How long a client waits for a response. */
  readonly timeout: Micros;
}

const BALANCER_ID = "lb";
const CLIENT_POOL_ID = "c1";
/** The server that the `speed` and `weight` parameters apply to. */
const SLOW_SERVER = "s1";

/** Returns the clients `c1`, the balancer `lb`, and the servers `s1`, `s2`, and so on. */
export function balancedNodes({
  servers,
  service,
  interval,
  timeout,
}: BalancedService): NodeSpec[] {
  const server: ServerConfig = { workers: 1, service, slow: SLOW_SERVER };
  const balancer: BalancerConfig = {
    interval,
    fall: 2,
    rise: 2,
    timeout: Math.ceil(timeout / interval),
    weighed: SLOW_SERVER,
  };
  const clientPool: ClientPoolConfig = { balancer: BALANCER_ID, service, timeout };
  return [
    { id: CLIENT_POOL_ID, kind: CLIENTS, behavior: clientPoolNode, config: clientPool },
    { id: BALANCER_ID, kind: BALANCER, behavior: balancerNode, config: balancer },
    ...Array.from({ length: servers }, (_, i): NodeSpec => {
      return { id: `s${i + 1}`, kind: SERVER, behavior: serverNode, config: server };
    }),
  ];
}

export const balancedOperations: readonly OperationSpec[] = [
  { f: "request", label: "request", arguments: [] },
];

/** The timers that the user can fire. Some are started with `setTimer`, so they can't be derived from the charts. */
export const balancedTimers: readonly string[] = [
  "arrival",
  "patience",
  "healthInterval",
  "serviceTime",
];
