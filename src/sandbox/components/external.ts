import { happens, Mutable, type Boot } from "#sdk";
import type { SettingsOf } from "../design/kinds.ts";
import { componentMachine, type Node } from "../parts/component.ts";
import { DONE, type Incoming } from "../parts/contract.ts";
import { RecentMap } from "../parts/recent-map.ts";
import { Server } from "../parts/server.ts";

/** How many recent requests and idempotency keys the ledger remembers. */
const REMEMBERED = 100_000;

/** The record of payments, which survives a crash. */
export class Ledger extends Mutable {
  charges = 0;
  /** The users' requests that have been charged. A real provider can't see these, so only the checker uses them. */
  readonly requests = new RecentMap<number, true>(REMEMBERED);
  readonly keys = new RecentMap<number, true>(REMEMBERED);
}

/** A third party. Every call other than a read is a charge, unless its idempotency key has been seen before. */
export class External extends Server<SettingsOf<"external">> {
  override readonly data: Ledger;

  constructor(boot: Boot) {
    super(boot);
    this.data = (boot.disk["data"] as Ledger | undefined) ?? new Ledger();
  }

  onWorkDone(node: Node, call: Incoming): void {
    if (call.operation.f !== "read") this.charge(node, call);
    const { lost } = this.config.settings;
    if (lost > 0 && happens(this.draw(node), lost)) this.release(node);
    else this.finish(node, call, DONE);
  }

  private charge(node: Node, { request, idempotencyKey }: Incoming): void {
    const { requests, keys } = this.data;
    if (idempotencyKey !== 0) {
      if (keys.get(idempotencyKey)) return;
      keys.set(idempotencyKey, true);
    }
    this.data.charges++;
    if (requests.get(request)) node.log("charged-again", { request });
    else requests.set(request, true);
  }
}

export const external = componentMachine("external", (boot) => new External(boot));
