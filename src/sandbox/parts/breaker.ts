import { Mutable, SECOND, type Micros } from "#sdk";
import type { WireSettings } from "../design/wires.ts";

/** A failure rate over fewer calls than this is too noisy to act on. */
const MIN_CALLS = 20;
const WINDOW = SECOND;

/** A circuit breaker that trips on the failure rate of recent calls (Nygard 2007). Times are on the monotonic clock. */
export class Breaker extends Mutable {
  state: "closed" | "open" | "half-open" = "closed";
  /** When the next trial call can go through. */
  private until = 0;
  private calls = 0;
  private failures = 0;
  private windowStart = 0;

  /** Returns whether a call would fail without being sent. */
  blocks(now: Micros): boolean {
    return this.state !== "closed" && now < this.until;
  }

  /** Notes that a call is being sent, and returns whether it's a trial. */
  send(now: Micros, { cooldown }: WireSettings): boolean {
    if (this.state === "closed") return false;
    this.state = "half-open";
    this.until = now + cooldown;
    return true;
  }

  /** Notes how a call ended, and returns whether that opened or closed a breaker that was in the opposite state. */
  record(now: Micros, ok: boolean, isTrial: boolean, { breaker, cooldown }: WireSettings): boolean {
    if (this.state !== "closed") {
      if (!isTrial) return false;
      this.switchTo(ok ? "closed" : "open", now, cooldown);
      return ok;
    }
    if (this.calls >= MIN_CALLS && now - this.windowStart > WINDOW) this.switchTo("closed", now, 0);
    this.calls++;
    if (!ok) this.failures++;
    if (this.calls < MIN_CALLS || this.failures < breaker * this.calls) return false;
    this.switchTo("open", now, cooldown);
    return true;
  }

  private switchTo(state: "closed" | "open", now: Micros, cooldown: Micros): void {
    this.state = state;
    this.until = now + cooldown;
    this.calls = 0;
    this.failures = 0;
    this.windowStart = now;
  }
}
