/** Records what became of every user's request, so that goals can cover any period and count unanswered requests. */
import { MILLISECOND, SECOND, type Micros, type Outcome, type TraceEvent } from "#sdk";
import type { Goal } from "../content/goals.ts";

/** How long a request can be open at the end of a run before it counts as never answered, in simulated µs. */
const DEFAULT_DEADLINE = 3 * SECOND;

interface Request {
  readonly began: Micros;
  readonly isRead: boolean;
  /** It's null while the request is open. */
  outcome: Outcome | null;
  latency: Micros;
}

/** A measured value, and the moment that shows it best, in simulated µs. */
export interface Reading {
  readonly value: number | null;
  readonly at: Micros | null;
}

export class Requests {
  private readonly all: Request[] = [];
  private readonly open = new Map<number, Request>();

  /** Returns an independent copy. It shares the requests that have ended, because they never change. */
  copy(): Requests {
    const copy = new Requests();
    for (const request of this.all) if (request.outcome !== null) copy.all.push(request);
    for (const [op, request] of this.open) {
      const own = { ...request };
      copy.all.push(own);
      copy.open.set(op, own);
    }
    return copy;
  }

  observe(event: TraceEvent): void {
    if (event.type === "call") {
      const { op, operation } = event.data;
      const request = {
        began: event.time,
        isRead: operation.f === "read",
        outcome: null,
        latency: 0,
      };
      this.all.push(request);
      this.open.set(op, request);
    } else if (event.type === "return") {
      const request = this.open.get(event.data.op)!;
      this.open.delete(event.data.op);
      request.outcome = event.data.outcome;
      request.latency = event.time - request.began;
    }
  }

  /** Returns the fraction of requests that didn't end in time with one of these outcomes. It ignores young open ones. */
  fractionWithout(outcomes: readonly Outcome[], { from = 0, within }: Goal, now: Micros): Reading {
    const due = this.all.filter(
      ({ began, outcome }) =>
        began >= from && (outcome !== null || now - began >= (within ?? DEFAULT_DEADLINE)),
    );
    const bad = due.filter(
      ({ outcome, latency }) =>
        outcome === null || !outcomes.includes(outcome) || latency > (within ?? Infinity),
    );
    return { value: due.length === 0 ? null : bad.length / due.length, at: busiestSecond(bad) };
  }

  /** Returns a percentile of the served requests' latencies in ms. @param fraction - From 0 to 1, such as 0.99. */
  percentile(fraction: number, { from = 0, atMost = Infinity }: Goal, only?: "reads"): Reading {
    const served = this.all.filter(
      ({ began, outcome, isRead }) => began >= from && outcome === "ok" && (!only || isRead),
    );
    const sorted = Float64Array.from(served, ({ latency }) => latency / MILLISECOND).sort();
    return {
      value: sorted[Math.ceil(fraction * sorted.length) - 1] ?? null,
      at: busiestSecond(served.filter(({ latency }) => latency > atMost * MILLISECOND)),
    };
  }
}

/** Returns the start of the second in which most of these requests began, or null if there are none. */
function busiestSecond(requests: readonly Request[]): Micros | null {
  const counts = new Map<Micros, number>();
  for (const { began } of requests) {
    const second = began - (began % SECOND);
    counts.set(second, (counts.get(second) ?? 0) + 1);
  }
  return [...counts].sort((a, b) => b[1] - a[1])[0]?.[0] ?? null;
}
