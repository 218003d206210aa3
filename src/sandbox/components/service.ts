import { SECOND, type Boot, type Micros } from "#sdk";
import type { SettingsOf } from "../design/kinds.ts";
import { stepsFor } from "../design/steps.ts";
import { Caller } from "../parts/caller.ts";
import type { Node } from "../parts/component.ts";
import type { Incoming, Result } from "../parts/contract.ts";
import { Server } from "../parts/server.ts";
import { Job, Plan } from "./job.ts";

const HEARTBEAT = SECOND;

/** One instance of a service or a worker. It does its own work, and then the steps that follow from its wires. */
export class Service extends Server<SettingsOf<"service">> {
  readonly caller: Caller;
  private reads!: Plan;
  private writes!: Plan;
  private jobs = 0;
  private lastKey: number;

  constructor(boot: Boot) {
    super(boot);
    this.caller = new Caller(this, boot);
    this.lastKey = this.config.idBase + boot.monotonic;
  }

  override get bootTime(): Micros {
    return this.config.settings.boot;
  }

  override get isIdle(): boolean {
    return super.isIdle && this.jobs === 0;
  }

  override configure(node: Node): void {
    const { caller, config } = this;
    caller.configure(node);
    const routes = caller.channels.map((channel) => caller.route([channel]));
    const callees = config.wires.map(({ kind, settings }) => ({ kind, on: settings.on }));
    const parallel = config.settings.calls === "parallel";
    this.reads = new Plan(stepsFor("read", callees, parallel), routes);
    this.writes = new Plan(stepsFor("write", callees, parallel), routes);
    super.configure(node);
  }

  /** Tells the callers, or their registry, that this instance is running. */
  override activate(node: Node): void {
    node.send(this.config.watchers, { type: "Ready" });
    node.setTimer("heartbeat", HEARTBEAT);
  }

  onWorkDone(node: Node, call: Incoming): void {
    const holdsThread = this.config.settings.blocking === "yes";
    this.jobs++;
    new Job(
      this,
      call,
      call.operation.f === "read" ? this.reads : this.writes,
      holdsThread,
    ).proceed(node);
    if (!holdsThread) this.release(node);
  }

  complete(node: Node, { call, holdsThread }: Job, result: Result): void {
    this.jobs--;
    this.reply(node, call, result);
    if (holdsThread) this.release(node);
  }

  /** Returns an idempotency key that has never been used. */
  newKey(): number {
    return ++this.lastKey;
  }
}
