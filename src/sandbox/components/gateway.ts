import { SECOND, type Micros } from "#sdk";
import type { SettingsOf } from "../design/kinds.ts";
import { CALLER_HANDLERS } from "../parts/caller.ts";
import { componentMachine, type Node } from "../parts/component.ts";
import { failure, type Incoming } from "../parts/contract.ts";
import { Forwarder } from "../parts/forwarder.ts";

/** A rate limiter in front of other components. Every algorithm takes constant time per request. */
export class Gateway extends Forwarder<SettingsOf<"gateway">> {
  /** The bucket's tokens at `refilledAt`. It starts full. */
  private tokens = Infinity;
  private refilledAt = 0;
  /** The current one-second window, with its count and the count of the window before it. */
  private window = 0;
  private count = 0;
  private previousCount = 0;

  /** Returns the tokens in the bucket at a time on the monotonic clock. */
  tokensAt(now: Micros): number {
    const { limit, burst } = this.config.settings;
    return limit === Infinity
      ? burst
      : Math.min(burst, this.tokens + (limit * (now - this.refilledAt)) / SECOND);
  }

  override onCall(node: Node, call: Incoming): void {
    const { id, settings } = this.config;
    const now = node.monotonic;
    const isAdmitted =
      settings.limit === Infinity ||
      (settings.limiter === "bucket" ? this.takeToken(now) : this.countInWindow(now));
    if (isAdmitted) super.onCall(node, call);
    else this.reply(node, call, failure("rate-limited", id));
  }

  private takeToken(now: Micros): boolean {
    this.tokens = this.tokensAt(now);
    this.refilledAt = now;
    if (this.tokens < 1) return false;
    this.tokens--;
    return true;
  }

  /** A sliding window is estimated from two fixed ones, as HAProxy does. */
  private countInWindow(now: Micros): boolean {
    const { limit, limiter, refused } = this.config.settings;
    const window = Math.floor(now / SECOND);
    if (window !== this.window) {
      this.previousCount = window === this.window + 1 ? this.count : 0;
      this.count = 0;
      this.window = window;
    }
    const overlap = limiter === "sliding" ? 1 - (now % SECOND) / SECOND : 0;
    const isAdmitted = this.count + overlap * this.previousCount < limit;
    if (isAdmitted || refused === "count") this.count++;
    return isAdmitted;
  }
}

export const gateway = componentMachine<Gateway>(
  "gateway",
  (boot) => new Gateway(boot),
  CALLER_HANDLERS,
);
