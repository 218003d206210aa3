import type { Micros, NodeId } from "#sdk";
import type { SettingsOf } from "../design/kinds.ts";
import { Component, componentMachine, type Node } from "../parts/component.ts";
import { DONE, type Arrived, type Incoming } from "../parts/contract.ts";

/** A list of running instances, kept up by their heartbeats. A crash empties it. */
export class Registry extends Component<SettingsOf<"registry">> {
  /** When each instance was last heard from, on the monotonic clock. */
  readonly heardAt = new Map<NodeId, Micros>();

  onCall(node: Node, call: Incoming): void {
    for (const [id, time] of this.heardAt)
      if (node.monotonic - time > this.config.settings.lease) this.heardAt.delete(id);
    this.reply(node, call, { ...DONE, members: [...this.heardAt.keys()] });
  }
}

export const registry = componentMachine<Registry>("registry", (boot) => new Registry(boot), {
  Ready: (self, node, { from }: Arrived<"Ready">) => void self.heardAt.set(from, node.monotonic),
});
