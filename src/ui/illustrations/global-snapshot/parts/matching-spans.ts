import { balanceBefore, type Ledger } from "./balance-before.ts";

/** Returns the spans of time, up to `until`, during which a bank's balance matched its photo. */
export function matchingSpans(facts: Ledger, id: string, until: number): [number, number][] {
  const { from, events } = facts.diagram;
  const { photo } = facts.banks.find((bank) => bank.id === id)!;
  const changes = events.filter(({ node, at }) => node === id && at < until).map(({ at }) => at);
  return [from, ...changes]
    .map((start, i): [number, number] => [start, changes[i] ?? until])
    .filter(([start, end]) => start < end && balanceBefore(facts, id, end) === photo?.balance);
}
