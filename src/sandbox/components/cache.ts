import type { SettingsOf } from "../design/kinds.ts";
import { componentMachine, type Node } from "../parts/component.ts";
import { success, NO_VERSION, type Arrived, type Incoming } from "../parts/contract.ts";
import { Entries } from "../parts/entries.ts";
import { Server } from "../parts/server.ts";

/** The answer to a lookup that finds nothing. It's recognized by its identity. */
export const MISS = success(null, NO_VERSION);

/** A look-aside cache. Services read it, fill it, and invalidate it (Nishtala et al. 2013). */
export class Cache extends Server<SettingsOf<"cache">> {
  readonly entries = new Entries();

  override activate(node: Node): void {
    const { settings } = this.config;
    this.entries.shrink(settings.size, settings, this.draw(node));
  }

  onWorkDone(node: Node, call: Incoming): void {
    const cached = this.entries.get(
      call.operation.key,
      call.minVersion,
      node.monotonic,
      this.config.settings,
    );
    if (cached === null) this.stats.misses++;
    else this.stats.hits++;
    this.finish(node, call, cached ?? MISS);
  }
}

export const cache = componentMachine<Cache>("cache", (boot) => new Cache(boot), {
  Fill(self, node, { key, result }: Arrived<"Fill">) {
    if (self.serving)
      self.entries.set(key, result, node.monotonic, self.config.settings, self.draw(node));
  },
  Invalidate: (self, _node, { key }: Arrived<"Invalidate">) => self.entries.delete(key),
});
