import { happens, Mutable } from "#sdk";
import type { Step } from "../design/steps.ts";
import type { Requester } from "../parts/attempt.ts";
import type { Node } from "../parts/component.ts";
import {
  DONE,
  NO_VERSION,
  SOLD_OUT,
  success,
  type Incoming,
  type Operation,
  type Result,
} from "../parts/contract.ts";
import { ownerOf, type Route, type Target } from "../parts/route.ts";
import { MISS } from "./cache.ts";
import type { Service } from "./service.ts";

/** A service's steps for one kind of request, with a route for each of its wires. An edit makes a new plan. */
export class Plan extends Mutable {
  constructor(
    readonly steps: readonly Step[],
    readonly routes: readonly Route[],
  ) {
    super();
  }
}

/** One request on its way through a service's steps. */
export class Job extends Mutable implements Requester {
  private next = 0;
  private step: Step | null = null;
  /** The number of results that the current step still needs. */
  private pending = 0;
  /** The answer so far. The first one that came from a store stays. */
  private result = DONE;
  /** For a sale without an atomic update: whether the stock is being read, or else the stock that is being written. */
  private sale: "reading" | number | null = null;
  private key: number;

  /** @param holdsThread - Whether the job occupies a thread until it ends. */
  constructor(
    private readonly service: Service,
    readonly call: Incoming,
    private readonly plan: Plan,
    readonly holdsThread: boolean,
  ) {
    super();
    this.key = call.idempotencyKey;
  }

  idempotencyKey(wanted: boolean): number {
    return wanted ? (this.key ||= this.service.newKey()) : 0;
  }

  /** Runs steps until one has to wait or the job ends. */
  proceed(node: Node): void {
    const { steps } = this.plan;
    while (this.pending === 0) {
      const isOver =
        this.next === steps.length ||
        this.result.outcome !== "ok" ||
        this.result.value === SOLD_OUT;
      if (isOver) return this.service.complete(node, this, this.result);
      // Count the step itself as pending, so that a call that fails at once doesn't start the next step.
      this.pending = 1;
      this.step = steps[this.next++]!;
      for (const callee of this.step.callees)
        this.perform(node, this.step.type, this.plan.routes[callee]!);
      this.pending--;
    }
  }

  private perform(node: Node, type: Step["type"], route: Route): void {
    const { request, operation } = this.call;
    const { key } = operation;
    if (type === "fill")
      return node.send(ownerOf(key, route.targets).id, {
        type: "Fill",
        request,
        key,
        result: this.result,
      });
    if (type === "invalidate")
      return node.send(ownerOf(key, route.targets).id, { type: "Invalidate", request, key });
    const { share } = route.targets[0]!.channel.config.settings;
    if (share < 1 && !happens(this.service.draw(node), share)) return;
    const readsFirst =
      type === "store" &&
      operation.f === "take" &&
      this.service.config.settings.take === "read-write";
    this.sale = readsFirst ? "reading" : null;
    this.send(node, route, readsFirst ? { f: "read", key, value: 0 } : operation);
  }

  private send(node: Node, route: Route, operation: Operation): void {
    this.pending++;
    this.service.caller.call(node, this, route, operation);
  }

  onResult(node: Node, result: Result, target: Target | null): void {
    const step = this.step!;
    if (step.type === "lookup") {
      // A cache that fails counts as a miss.
      if (result.outcome === "ok" && result !== MISS) {
        this.result = result;
        this.next = step.onHit;
      }
    } else if (result.outcome !== "ok") {
      if (this.result.outcome === "ok" && target?.channel.config.settings.optional !== "yes")
        this.result = result;
    } else if (this.sale === "reading")
      this.sell(node, this.plan.routes[step.callees[0]!]!, result);
    else if (this.result.outcome === "ok" && this.result.version === NO_VERSION)
      this.result = this.sale === null ? result : { ...result, value: this.sale };
    if (--this.pending === 0) this.proceed(node);
  }

  /** Writes back a stock that is one lower than the one that was read. Another buyer can do the same in between. */
  private sell(node: Node, store: Route, read: Result): void {
    const { key, value: initial } = this.call.operation;
    const stock = read.value ?? initial;
    if (stock <= 0) this.result = success(SOLD_OUT, NO_VERSION);
    else {
      this.sale = stock - 1;
      this.send(node, store, { f: "write", key, value: this.sale });
    }
  }
}
