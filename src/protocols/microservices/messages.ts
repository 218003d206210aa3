/** The messages between the shop, its services, and the bus. */
import type { Rejected, Request, Response } from "#sdk";

export type Service = "stock" | "pay" | "recs";

/** A request that names its service, so that a bus can route it. */
export interface Call extends Request {
  readonly service: Service;
}

export type ShopMessage = Call | Response | Rejected;
