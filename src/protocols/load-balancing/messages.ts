/** The messages between the clients, the balancer, and the servers. */
import type { Alive, Probe, Request, Response } from "#sdk";

/** Tells a client that no server is in rotation, like HTTP's 503 Service Unavailable. */
export interface Refused {
  readonly type: "Refused";
  readonly id: string;
}

export type BalancerMessage = Request | Response | Refused | Probe | Alive;
