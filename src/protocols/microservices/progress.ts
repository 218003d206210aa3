/** Checks that the shop serves its customers. Overload suspends the check only if a queue or the thread pool fills up. */
import {
  clientsServed,
  formatSpan,
  groupFault,
  maxLatency,
  queueWait,
  ruleOn,
  SECOND,
  type Micros,
  type Settings,
  type World,
} from "#sdk";
import type { Service } from "./messages.ts";
import { disciplineOf, SERVICE_TIME } from "./services.ts";
import { BULKHEAD, bulkheadOf, rateOf, threadsOf, timeoutOf } from "./settings.ts";

/** Any single request can fail by chance, so the time limit leaves room for this many to arrive. */
const ARRIVALS = 20;
/** At full speed, a request practically never takes this long to serve. */
const SLOW_JOB = 2 * SECOND;

const pathTo = ({ settings }: World, service: Service): readonly string[] =>
  settings.parameters["wiring"] === "bus" ? ["shop", "bus", service] : ["shop", service];

const pathFault = (world: World, service: Service) =>
  groupFault(world, pathTo(world, service), { maxDuplication: 0 });

/** Describes a fault of a node or link that every order needs. */
export const checkoutFault = (world: World): string | null =>
  pathFault(world, "stock") ?? pathFault(world, "pay");

/** Returns the mean time that a call and its response spend on the network, in simulated µs. */
export function roundTrip(world: World, service: Service): Micros {
  const path = pathTo(world, service).map((id) => world.node(id).index);
  const delay = (from: number, to: number) => {
    const { latency } = world.network.link(from, to)!.conditions;
    if (latency.type === "exponential") return latency.floor + latency.mean;
    return latency.type === "uniform" ? (latency.low + latency.high) / 2 : maxLatency(latency);
  };
  return path.slice(1).reduce((sum, to, i) => sum + delay(path[i]!, to) + delay(to, path[i]!), 0);
}

/** Describes why calls to a service can't be expected to succeed. */
function serviceFault(world: World, service: Service): string | null {
  const { settings } = world;
  const timeout = timeoutOf(settings);
  const fault = pathFault(world, service);
  if (fault !== null) return fault;
  if (service === "recs" && settings.parameters["recs"] === "slow") return "recs is slow";
  if (world.node(service).timers.some((timer) => timer.time - timer.set > SLOW_JOB))
    return `${service} is still working on a slow request`;
  if (timeout < 4 * Math.max(SERVICE_TIME[service], roundTrip(world, service)))
    return `a timeout of ${formatSpan(timeout)} is too short for many calls to ${service}`;
  if (disciplineOf(settings).newestFirst || queueWait(world, service) < timeout / 2) return null;
  return `${service} is overloaded and serves its oldest request first, so a new one waits for more than half of the timeout`;
}

/** Estimates how many threads wait for a service on average, by Little's law and the M/M/1 queue. */
function threadsWaitingFor(world: World, service: Service): number {
  const { settings } = world;
  const rate = rateOf(settings, service === "recs" ? "pages" : "orders") / SECOND;
  const mean = SERVICE_TIME[service];
  const queueing = rate * mean < 1 ? mean / (1 - rate * mean) : Infinity;
  const atService = Math.min(queueing, (disciplineOf(settings).limit + 1) * mean);
  const duration =
    serviceFault(world, service) === null ? roundTrip(world, service) + atService : Infinity;
  return rate * Math.min(timeoutOf(settings), duration);
}

/** Orders and pages share one pool. If it's too small for both, either kind can keep the other out. */
function poolFault(world: World): string | null {
  const { settings } = world;
  const bulkhead = ruleOn(settings, BULKHEAD) ? bulkheadOf(settings) : Infinity;
  const pages = Math.min(bulkhead, threadsWaitingFor(world, "recs"));
  const orders = threadsWaitingFor(world, "stock") + threadsWaitingFor(world, "pay");
  if (pages === 0 || orders === 0 || pages + orders < threadsOf(settings)) return null;
  return `the shop is overloaded: orders and page views need about ${Math.ceil(pages + orders)} threads, and it has ${threadsOf(settings)}`;
}

/** An order makes two calls, and each can take a whole timeout. */
function timeLimit(settings: Settings): Micros {
  const rates = [rateOf(settings, "orders"), rateOf(settings, "pages")].filter((rate) => rate > 0);
  return 2 * timeoutOf(settings) + Math.max(2, Math.ceil(ARRIVALS / Math.min(...rates))) * SECOND;
}

export const customersServed = clientsServed({
  within: timeLimit,
  blockedBy: (world) =>
    serviceFault(world, "stock") ??
    serviceFault(world, "pay") ??
    (world.settings.parameters["fallback"] === "on" ? null : serviceFault(world, "recs")) ??
    poolFault(world),
});
