/** Stock, payment and recommendations: each is one worker behind a queue (`request-queue.ts`), which rules and knobs manage. */
import {
  MILLISECOND,
  defineQueueServer,
  ruleOn,
  type QueueDiscipline,
  type QueueContext,
  type Rejected,
  type Request,
  type Response,
  type Settings,
} from "#sdk";
import { limitOf, NEWEST_FIRST, SHED_LOAD, timeoutOf } from "./settings.ts";

/** The mean time that each service needs for a request, in local µs. */
export const SERVICE_TIME = {
  stock: 20 * MILLISECOND,
  pay: 100 * MILLISECOND,
  recs: 100 * MILLISECOND,
};
export type Service = keyof typeof SERVICE_TIME;

/** A request that names its service, so that a bus can route it. */
export interface Call extends Request {
  readonly service: Service;
}
export type ShopMessage = Call | Response | Rejected;

/** The share of its full speed at which a service works. */
export const speedOf = ({ id, parameters }: QueueContext): number =>
  id === "recs" && parameters["recs"] === "slow" ? 0.01 : 1;

/** How every service manages its queue under these settings. */
export const disciplineOf = (settings: Settings): QueueDiscipline => ({
  newestFirst: ruleOn(settings, NEWEST_FIRST),
  limit: ruleOn(settings, SHED_LOAD) ? limitOf(settings) : Infinity,
  maxWait: settings.parameters["expired"] === "drop" ? timeoutOf(settings) : Infinity,
});

export const service = defineQueueServer(speedOf, ({ parameters, rules = {} }) =>
  disciplineOf({ parameters, rules }),
);
