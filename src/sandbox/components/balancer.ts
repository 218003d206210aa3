import { isStore, type SettingsOf } from "../design/kinds.ts";
import { CALLER_HANDLERS } from "../parts/caller.ts";
import { componentMachine, type Node } from "../parts/component.ts";
import type { Arrived } from "../parts/contract.ts";
import { Forwarder } from "../parts/forwarder.ts";
import type { Target } from "../parts/route.ts";

/** How many health checks in a row it takes to remove an instance or to bring it back. */
const THRESHOLD = 2;

export class Balancer extends Forwarder<SettingsOf<"balancer">> {
  /** The time between health checks that the running timer uses. */
  private interval = Infinity;

  protected override get policy() {
    const { algorithm, prefer } = this.config.settings;
    return { algorithm, prefersNear: prefer === "nearest" };
  }

  /** The nodes that get health checks. A store's client finds its working nodes by itself. */
  get checked(): Target[] {
    return this.caller.channels.flatMap(({ config, targets }) =>
      isStore(config.kind) || config.kind === "registry" ? [] : targets,
    );
  }

  override activate(node: Node): void {
    const { checks } = this.config.settings;
    if (checks === this.interval) return;
    this.interval = checks;
    if (checks !== Infinity) return node.setTimer("healthCheck", checks);
    node.cancelTimer("healthCheck");
    for (const target of this.checked)
      Object.assign(target, { healthy: true, probed: false, contrary: 0 });
  }

  checkHealth(node: Node): void {
    if (!this.serving) return;
    for (const target of this.checked) {
      if (target.probed) this.record(node, target, false);
      target.probed = true;
      node.send(target.id, { type: "Probe" });
    }
    node.setTimer("healthCheck", this.interval);
  }

  onAlive(node: Node, { from, state }: Arrived<"Alive">): void {
    const target = this.caller.targets.get(from);
    if (!target?.probed) return;
    target.probed = false;
    this.record(node, target, state === "serving");
  }

  private record(node: Node, target: Target, passed: boolean): void {
    target.contrary = passed === target.healthy ? 0 : target.contrary + 1;
    if (target.contrary < THRESHOLD) return;
    target.healthy = passed;
    target.contrary = 0;
    if (target.listed)
      node.log(passed ? "back-in-rotation" : "out-of-rotation", { instance: target.id });
  }
}

export const balancer = componentMachine<Balancer>("balancer", (boot) => new Balancer(boot), {
  ...CALLER_HANDLERS,
  healthCheck: (self, node) => self.checkHealth(node),
  Alive: (self, node, alive: Arrived<"Alive">) => self.onAlive(node, alive),
});
