/** A balanced service as lessons and tests put it together: so many servers, a balancer and the clients. */
import type { Micros, NodeSpec, OperationSpec } from "#sdk";
import { balancerNode } from "./balancer.ts";
import { clientPoolNode, type ClientPoolConfig } from "./client.ts";
import { serverNode, type ServerConfig } from "./server.ts";
import { BALANCER, CLIENTS, SERVER, type BalancerConfig } from "./state.ts";

/** Times in local µs. */
export interface BalancedService {
  readonly servers: number;
  /** Mean time of service of one request at full speed. */
  readonly service: Micros;
  /** Between two probes of a server. */
  readonly interval: Micros;
  /** How long a client waits for an answer. */
  readonly timeout: Micros;
}

const BALANCER_ID = "lb";
const CLIENT_POOL_ID = "c1";
/** The server that the knobs slow down and weigh. */
const SLOW_SERVER = "s1";

/** The servers `s1`, `s2`, …, the balancer `lb` and the clients `c1`. */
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

/** Some run beside others of their name, so no chart shows them. */
export const balancedTimers: readonly string[] = [
  "arrival",
  "patience",
  "healthInterval",
  "serviceTime",
];
