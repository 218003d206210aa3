/** Collects the facts for the pictures of the store's counters, the waiting curve, and two sketches. */
import {
  contextOf,
  defineChecks,
  figureMetric,
  fixedPicture,
  SECOND,
  type Illustration,
  type Micros,
  type NodeId,
  type QueueConfig,
  type World,
} from "#sdk";
import { loadIn, type ClientPoolContext } from "./client.ts";
import { customerOf } from "./customers.ts";
import type { BalancerMessage } from "./messages.ts";
import { balancerOf, isServer, queueOf, serversIn } from "./selectors.ts";
import { speedOf } from "./server.ts";
import { isUp } from "./state.ts";
import type { logEvents } from "./text.ts";

/** The most servers, and the most customers in one line, that a picture has room for. */
const [MAX_SERVERS, MAX_LINE] = [5, 20];

export interface Counter {
  readonly id: NodeId;
  /** The first customers at the server, starting with the one being served, and the number of all of them. */
  readonly line: readonly string[];
  readonly length: number;
  readonly speed: number;
  /** The first customers whose responses the balancer is waiting for, and its count of all of them. */
  readonly open: readonly string[];
  readonly count: number;
  /** The count when the balancer made its latest pick. */
  readonly seen: number;
  readonly fails: number;
  readonly isOut: boolean;
}

export interface Store {
  readonly counters: readonly Counter[];
  readonly algorithm: string;
  readonly hasChecks: boolean;
  /** The utilization from 0 to 1, which is 0 without steady traffic. */
  readonly load: number;
  /** How many customers have timed out. */
  readonly gaveUp: number;
  /** The index of the server that got the latest request, and those whose counts decided that. */
  readonly picked: number;
  readonly compared: readonly number[];
  /** The servers that finished the latest request, if the picture treats it as a payment. */
  readonly charges?: readonly NodeId[];
  /** The customer whose bill has those charges. */
  readonly payer?: string;
  /** Each change in the first server's line, if the picture charts it. */
  readonly backlog?: readonly Sample[];
}

export interface Sample {
  readonly time: Micros;
  readonly length: number;
  readonly algorithm: string;
}

const namesOf = (jobs: readonly { readonly id: string }[]): string[] =>
  jobs.slice(0, MAX_LINE).map(({ id }) => customerOf(id));

function jobsAt(node: World["nodes"][number]) {
  const server = queueOf(node);
  return server ? [...server.served.flatMap((job) => job ?? []), ...server.queue] : [];
}

function drawStore(
  world: World,
  heading?: Partial<Pick<Illustration, "name" | "title">>,
  extra?: Partial<Store>,
): Illustration<Store> | null {
  if (serversIn(world).length > MAX_SERVERS) return null;
  const balancer = balancerOf(world);
  const counters = serversIn(world).map((node, i): Counter => {
    const { id } = node.spec;
    const server = queueOf(node);
    const jobs = jobsAt(node);
    const health = balancer?.servers[i];
    return {
      id,
      line: namesOf(jobs),
      length: jobs.length,
      speed: server ? speedOf(server) : 1,
      open: namesOf(balancer?.requests.filter((request) => request.server === id) ?? []),
      count: balancer?.active[i] ?? 0,
      seen: balancer?.latestChoice?.counts[i] ?? 0,
      fails: health?.fails ?? 0,
      isOut: !!health && !isUp(balancer, health),
    };
  });
  const { index: picked = -1, compared = [] } = balancer?.latestChoice ?? {};
  const { parameters } = world.settings;
  const algorithm = parameters["algorithm"]!;
  const load = parameters["workload"] === "off" ? 0 : loadIn(parameters);
  return {
    type: "illustration",
    name: "load-balancing/store",
    title: "Who waits where?",
    ...heading,
    facts: {
      counters,
      algorithm,
      load,
      gaveUp: contextOf<ClientPoolContext>(world.node("c1"))?.timedOut ?? 0,
      hasChecks: !!balancer?.probing,
      picked,
      compared,
      ...extra,
    },
  };
}

export const store = figureMetric("store", (world) => drawStore(world));
/** These pictures draw the store's facts in other ways. */
export const storeViews = [
  figureMetric("sale", (world) => drawStore(world, { name: "load-balancing/sale" })),
  figureMetric("slow", (world) => drawStore(world, { name: "load-balancing/slow" })),
  figureMetric("crowds", (world) => drawStore(world, { name: "load-balancing/crowds" })),
  figureMetric("checks", (world) =>
    drawStore(world, { name: "load-balancing/checks", title: "Who’s still there?" }),
  ),
];

const { defineMetric } = defineChecks<typeof logEvents, BalancerMessage>();

const MAX_SAMPLES = 100;

/** Shows the store with a chart of the first server's line, before and after a change of algorithm. */
export const backlog = defineMetric<readonly Sample[]>({
  id: "backlog",
  current: true,
  start: () => [],
  step(samples, _, world) {
    const length = jobsAt(serversIn(world)[0]!).length;
    const algorithm = world.settings.parameters["algorithm"]!;
    const last = samples.at(-1);
    return last?.length === length && last.algorithm === algorithm
      ? samples
      : [...samples.slice(1 - MAX_SAMPLES), { time: world.time, length, algorithm }];
  },
  read: () => [],
  figure: (samples, world) =>
    drawStore(world, { name: "load-balancing/backlog" }, { backlog: samples }),
});

/** The request on the bill, and the most recent responses that servers sent. */
interface Payment {
  readonly id: string;
  readonly done: readonly (readonly [id: string, server: NodeId])[];
}

const chargesOf = ({ id, done }: Payment) => done.flatMap(([one, by]) => (one === id ? by : []));

/**
 * Shows the store with a bill, which has a charge for each server that finishes the latest request.
 * A request that is charged twice stays on the bill. In steady traffic, no other request gets one.
 */
export const bill = defineMetric<Payment>({
  id: "bill",
  current: true,
  start: () => ({ id: "", done: [] }),
  on: {
    call: (before, { node, data }) =>
      chargesOf(before)[1] ? before : { ...before, id: `${node}.${data.op}` },
    send: {
      Response: (before, { id }, { node }, world) =>
        isServer(world.node(node))
          ? {
              id: before.done.some(([one]) => one === id) ? id : before.id,
              done: [...before.done.slice(-MAX_LINE), [id, node]],
            }
          : before,
    },
  },
  read: () => [],
  figure(payment, world) {
    const charges = chargesOf(payment);
    const hasBill = charges[1] || world.settings.parameters["workload"] === "off";
    return drawStore(
      world,
      { name: "load-balancing/bill" },
      hasBill ? { charges, ...(charges[0] && { payer: customerOf(payment.id) }) } : {},
    );
  },
});

/** The mean seconds of work per request, and the utilization from 0 to 1. */
export interface Load {
  readonly work: number;
  readonly load: number;
}

export const timeAtServer = figureMetric("wait", (world): Illustration<Load> => ({
  type: "illustration",
  name: "load-balancing/wait",
  title: "Average time at a server",
  facts: {
    work: (serversIn(world)[0]!.spec.config as QueueConfig).service / SECOND,
    load: loadIn(world.settings.parameters),
  },
}));

/** These pictures take no facts from the run. */
export const examples = [
  fixedPicture("herd", {
    name: "load-balancing/herd",
    title: "What if there were three balancers?",
  }),
  fixedPicture("layers", { name: "load-balancing/layers", title: "What can a balancer see?" }),
  fixedPicture("picks", { name: "load-balancing/picks", title: "25 more customers" }),
  fixedPicture("sticky", { name: "load-balancing/visit", title: "Hana’s cart" }),
  fixedPicture("standby", { name: "load-balancing/standby", title: "A spare balancer" }),
];
