/** Random runs of three abstract processes, for what clocks claim of them. */
import fc from "fast-check";

/** An event of a process: its own doing, or the receipt of what an earlier event of another one sent. */
export interface Act {
  readonly at: number;
  readonly receives: number | null;
}

export const acts: fc.Arbitrary<Act[]> = fc.array(
  fc.record({ at: fc.nat(2), receives: fc.option(fc.nat(40)) }),
  { maxLength: 40 },
);

export interface Stamped<Clock> {
  readonly at: number;
  readonly clock: Clock;
  /** Everything that happened before it, by place: the definition, without any clock. */
  readonly past: ReadonlySet<number>;
}

/** Stamps each event. `own` and `received` are the clocks of the events right before it; undefined where there is none. */
export function stamp<Clock>(
  all: readonly Act[],
  next: (at: number, own: Clock | undefined, received: Clock | undefined) => Clock,
): readonly Stamped<Clock>[] {
  const events: Stamped<Clock>[] = [];
  for (const { at, receives } of all) {
    const before = events.findLastIndex((event) => event.at === at);
    const place = receives === null || events.length === 0 ? -1 : receives % events.length;
    const cause = place >= 0 && events[place]!.at !== at ? place : -1;
    const past = new Set([before, cause].flatMap((i) => (i < 0 ? [] : [i, ...events[i]!.past])));
    events.push({ at, clock: next(at, events[before]?.clock, events[cause]?.clock), past });
  }
  return events;
}
