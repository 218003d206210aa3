import { SECOND, type Micros, type NodeId } from "#sdk";
import type { SettingsOf } from "../design/kinds.ts";
import { Component, componentMachine, type Node } from "../parts/component.ts";
import type { Alive, Arrived } from "../parts/contract.ts";

const INTERVAL = SECOND;
/** The size only drops to the highest of this many recent recommendations, so that it doesn't flap. */
const STABILIZATION = 5;

interface Report {
  readonly state: Alive["state"];
  readonly busyTime: Micros;
  /** When the report arrived, on the monotonic clock. */
  readonly at: Micros;
  /** The average number of busy threads since the previous report. */
  readonly busy: number;
}

/**
 * Keeps a service's thread utilization near a target by starting and stopping instances. It uses the rule of
 * Kubernetes' Horizontal Pod Autoscaler: the size is the total utilization divided by the target, rounded up.
 */
export class Autoscaler extends Component<SettingsOf<"service">> {
  private readonly reports = new Map<NodeId, Report>();
  private recommendations: number[] = [];
  /** When the latest probes were sent, or null before the first ones. */
  private probedAt: Micros | null = null;

  onCall(): void {}

  override activate(node: Node): void {
    if (this.probedAt === null) this.probe(node);
  }

  onAlive(node: Node, { from, state, busyTime }: Arrived<"Alive">): void {
    const at = node.monotonic;
    const last = this.reports.get(from);
    const busy = last && at > last.at ? Math.max(0, busyTime - last.busyTime) / (at - last.at) : 0;
    this.reports.set(from, { state, busyTime, at, busy });
    if (this.fresh().length === this.config.members.length) node.setTimer("scale", 0);
  }

  probe(node: Node): void {
    if (!this.serving) return;
    this.probedAt = node.monotonic;
    node.send(this.config.members, { type: "Probe" });
    node.setTimer("probe", INTERVAL);
    // Don't wait for instances that can't answer.
    node.setTimer("scale", INTERVAL / 4);
  }

  scale(node: Node): void {
    const { settings, members, component } = this.config;
    const fresh = this.fresh();
    const running = fresh.filter(([, { state }]) => state !== "stopped").map(([id]) => id);
    const utilization = fresh.reduce((sum, [, { busy }]) => sum + busy, 0) / settings.threads;
    this.recommendations = [
      ...this.recommendations,
      Math.ceil(utilization / settings.autoscale),
    ].slice(-STABILIZATION);
    const size = Math.max(settings.instances, ...this.recommendations);
    const pool = members.slice(settings.instances);
    const changed =
      size > running.length
        ? fresh
            .map(([id]) => id)
            .filter((id) => pool.includes(id) && !running.includes(id))
            .slice(0, size - running.length)
        : pool
            .filter((id) => running.includes(id))
            .toReversed()
            .slice(0, running.length - size);
    if (changed.length === 0) return;
    const isGrowing = size > running.length;
    node.send(changed, { type: isGrowing ? "Start" : "Stop" });
    node.log("scaled", {
      component,
      from: running.length,
      to: running.length + (isGrowing ? changed.length : -changed.length),
    });
  }

  /** Returns the answers to the latest probes, in the order of the instances. */
  private fresh(): (readonly [NodeId, Report])[] {
    return this.config.members.flatMap((id) => {
      const report = this.reports.get(id);
      return report && report.at >= (this.probedAt ?? 0) ? [[id, report] as const] : [];
    });
  }
}

export const autoscaler = componentMachine<Autoscaler>(
  "autoscaler",
  (boot) => new Autoscaler(boot),
  {
    Alive: (self, node, alive: Arrived<"Alive">) => self.onAlive(node, alive),
    probe: (self, node) => self.probe(node),
    scale: (self, node) => self.scale(node),
  },
);
