/**
 * The shop's front end. An order calls the stock service and then the payment service, and a product page calls the recommendation
 * service. Each task holds a thread until it ends, and is rejected if none is free. A bulkhead (Nygard 2007) limits the threads for pages.
 *
 * Customers arrive as Poisson streams, whether or not earlier ones were served. Nothing is retried, and services aren't told about timeouts.
 */
import {
  drawAgain,
  exponentialTime,
  MAX_TIME,
  protocol,
  ruleOn,
  SECOND,
  type ManualRequest,
  type Micros,
  type ProtocolNode,
  type RandomValue,
  type Settings,
} from "#sdk";
import type { logEvents } from "./text.ts";
import type { Call, Service } from "./messages.ts";
import { BULKHEAD, bulkheadOf, rateOf, threadsOf, timeoutOf } from "./settings.ts";

/** An order or a page that holds a thread, and the call that it waits for. */
interface Task extends Pick<Call, "id" | "service"> {
  readonly op: number;
}

/** The reason that a task didn't get the response that it needed. */
type Failure = "no-thread" | "bulkhead-full" | "rejected" | "timed-out";

export interface Shop extends Settings {
  /** The latest task's number. It's durable, so that no ID is used twice. */
  readonly op: number;
  readonly tasks: readonly Task[];
}

/** A response, rejection, or timeout, which names the call that it ends. */
type CallEnd = Pick<Call, "id">;

/** Counts the threads that are waiting for recommendations. */
export const pagesIn = ({ tasks }: Shop): number =>
  tasks.filter(({ service }) => service === "recs").length;

const taskAt = (service: Service, op: number): Task => ({ id: `${service}.${op}`, service, op });
const taskOf = ({ tasks }: Shop, { id }: CallEnd) => tasks.find((task) => task.id === id);

type ShopNode = ProtocolNode<Call, typeof logEvents, Shop>;

function callService(node: ShopNode, { id, service }: Task): void {
  const to = node.context.parameters["wiring"] === "bus" ? "bus" : service;
  node.send(to, { type: "Request", id, attempt: 1, service });
  node.setTimer("timeout", timeoutOf(node.context), { id, data: { id } });
}

function failTask(node: ShopNode, { op, service }: Task, failure: Failure): void {
  node.log(failure, { service });
  // Even the fallback needs a thread to run on.
  if (
    service === "recs" &&
    node.context.parameters["fallback"] === "on" &&
    failure !== "no-thread"
  ) {
    node.return({ op, outcome: "ok", value: "bestsellers" });
    return;
  }
  const answered = failure !== "timed-out";
  // Only a payment has side effects, and one that timed out may still go through.
  const outcome = service === "pay" && !answered ? "unknown" : "fail";
  node.return({ op, outcome, data: { reason: failure.replace("-", " "), answered } });
}

function rejection(shop: Shop, { service }: Task): Failure | null {
  if (shop.tasks.length >= threadsOf(shop)) return "no-thread";
  const full = service === "recs" && ruleOn(shop, BULKHEAD) && pagesIn(shop) >= bulkheadOf(shop);
  return full ? "bulkhead-full" : null;
}

function startTask(node: ShopNode, f: string): void {
  const op = node.context.op + 1;
  const task = taskAt(f === "order" ? "stock" : "recs", op);
  node.assign({ op });
  node.call(op, { f });
  const failure = rejection(node.context, task);
  if (failure) return failTask(node, task, failure);
  node.assign({ tasks: [...node.context.tasks, task] });
  callService(node, task);
}

/** Handles the end of a call. An order that is in stock moves on to payment, and every other task frees its thread. */
function endCall(node: ShopNode, call: CallEnd, failure: Failure | null): void {
  const { tasks } = node.context;
  const task = taskOf(node.context, call)!;
  const index = tasks.indexOf(task);
  node.cancelTimer(task.id);
  if (!failure && task.service === "stock") {
    const payment = taskAt("pay", task.op);
    node.assign({ tasks: tasks.with(index, payment) });
    callService(node, payment);
    return;
  }
  node.assign({ tasks: tasks.toSpliced(index, 1) });
  if (failure) return failTask(node, task, failure);
  const value = task.service === "pay" ? "paid" : "recommendations";
  node.return({ op: task.op, outcome: "ok", value });
}

/** Draws the time until the next customer, given the arrivals per second. At a rate of 0, it's longer than any run. */
const gap = (random: RandomValue, rate: number): Micros =>
  rate === 0 ? 2 * MAX_TIME : exponentialTime(random, SECOND / rate);

const { machine, action, restartTimer, applySettings } = protocol<Call, typeof logEvents, Shop>()({
  // If the disk was wiped, numbering tasks from the clock ensures that no ID is used twice.
  initialContext: ({ settings, monotonic }) => ({ ...settings, op: monotonic, tasks: [] }),
  durable: ["op"],
  guards: {
    "a thread waits for it": (shop, answer: CallEnd) => taskOf(shop, answer) !== undefined,
    "all threads are busy": (shop) => shop.tasks.length >= threadsOf(shop),
    "a thread is free": (shop) => shop.tasks.length < threadsOf(shop),
  },
  delays: {
    nextOrder: (shop, random) => gap(random, rateOf(shop, "orders")),
    nextPage: (shop, random) => gap(drawAgain(random, 1), rateOf(shop, "pages")),
  },
});

const startOrder = action((node) => startTask(node, "order"));
const startPage = action((node) => startTask(node, "page"));

const onEnd = (failure: Failure | null) => ({
  guard: "a thread waits for it" as const,
  actions: action((node, call: CallEnd) => endCall(node, call, failure)),
});

export const shop = machine({
  id: "shop",
  on: {
    settings: { actions: applySettings({ orders: ["nextOrder"], pages: ["nextPage"] }) },
    command: {
      actions: action((node, { operation }: ManualRequest) => startTask(node, operation.f)),
    },
    Response: [onEnd(null), { actions: action((node) => node.log("too-late", {})) }],
    Rejected: onEnd("rejected"),
    timeout: onEnd("timed-out"),
  },
  after: {
    nextOrder: { actions: [startOrder, restartTimer("nextOrder")] },
    nextPage: { actions: [startPage, restartTimer("nextPage")] },
  },
  initial: "accepting",
  states: {
    accepting: { always: { guard: "all threads are busy", target: "full" } },
    full: { always: { guard: "a thread is free", target: "accepting" } },
  },
});
