/** This file draws the links to the left of the servers, with their messages. */
import type { Airport } from "../../../../protocols/multi-paxos/airport.ts";
import { Link, type Traveler } from "../../kit/index.ts";
import { lastWordsOf } from "./Remark.tsx";

interface Column {
  readonly facts: Airport;
  /** The servers' left edge, and each one's vertical center. */
  readonly x: number;
  readonly yOf: (row: number) => number;
}

const PAIRS = [
  [0, 2],
  [0, 1],
  [1, 2],
] as const;

/** Draws the links among three servers, with the messages in flight and each server's latest one. */
export function Wires({
  facts: { desks },
  x,
  yOf,
  messages,
}: Column & { readonly messages: readonly Traveler[] }) {
  const latest = new Set(desks.flatMap(({ id }) => lastWordsOf(id, messages)));
  const shown = messages.filter((one) => one.fate === "flying" || latest.has(one));
  return PAIRS.map(([i, j]) => {
    const [a, b] = [desks[i]!.id, desks[j]!.id];
    const [inset, bend] =
      j - i > 1 ? [x > 100 ? -10 : -0.38 * x, 9 - 0.85 * x] : [8, -0.12 * x - 9];
    return (
      <Link
        key={a + b}
        a={a}
        b={b}
        from={[x, yOf(i) + inset]}
        to={[x, yOf(j) - inset]}
        bend={bend}
        messages={shown}
        hasLabel={false}
      />
    );
  });
}
