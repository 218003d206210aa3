import type { SettingsOf } from "../design/kinds.ts";
import { CALLER_HANDLERS } from "../parts/caller.ts";
import { componentMachine, type Node } from "../parts/component.ts";
import { CREATED, type Incoming, type Result } from "../parts/contract.ts";
import { Entries } from "../parts/entries.ts";
import { Forwarder } from "../parts/forwarder.ts";

/** A read-through cache in front of an origin. Writes pass through it without invalidating anything. */
export class Cdn extends Forwarder<SettingsOf<"cdn">> {
  readonly entries = new Entries();

  override activate(node: Node): void {
    const { settings } = this.config;
    this.entries.shrink(settings.size, settings, this.draw(node));
  }

  override onCall(node: Node, call: Incoming): void {
    const { f, key } = call.operation;
    if (f !== "read") return super.onCall(node, call);
    const cached = this.entries.get(key, call.minVersion, node.monotonic, this.config.settings);
    if (cached === null) {
      this.stats.misses++;
      super.onCall(node, call);
    } else {
      this.stats.hits++;
      this.reply(node, call, cached);
    }
  }

  override onResult(node: Node, call: Incoming, result: Result): void {
    const { settings } = this.config;
    const { f, key } = call.operation;
    const isMissing = result.version === 0 && key.startsWith(CREATED);
    if (f === "read" && result.outcome === "ok" && !(isMissing && settings.missing === "skip"))
      this.entries.set(key, result, node.monotonic, settings, this.draw(node));
    this.reply(node, call, result);
  }
}

export const cdn = componentMachine<Cdn>("cdn", (boot) => new Cdn(boot), CALLER_HANDLERS);
