/** This file compares and describes the servers' logs. */
import type { Airport, Desk } from "../../../../protocols/multi-paxos/airport.ts";
import type { Traveler } from "../../kit/index.ts";
import { entriesOf } from "./labels.ts";

/** While a server runs phase 1, finds the highest ballot in each slot where the running servers hold different values. */
export function winnersIn({ desks, verdicts }: Airport): (number | null)[] {
  const running = desks.filter(({ role }) => role !== "down");
  return verdicts.map((_, i) => {
    const bags = running.flatMap((desk) => desk.bags[i] ?? []);
    const isContested = new Set(bags.map(({ name }) => name)).size > 1;
    return isContested && running.some(({ role }) => role === "candidate")
      ? Math.max(...bags.map(({ ballot }) => ballot))
      : null;
  });
}

/** Returns whether a leader's chart still has a passenger whom a newer leader has replaced. */
export function isStale({ role, applied, chart }: Desk, desks: readonly Desk[]): boolean {
  const newer = desks.find((other) => other.role === "leader" && other.applied > applied);
  return (
    role === "leader" &&
    newer !== undefined &&
    chart.some(({ passenger }, i) => passenger !== null && passenger !== newer.chart[i]?.passenger)
  );
}

/** Returns whether a leader has applied a no-op and the slot that was stuck behind it, and has proposed nothing since. */
export function hasJustFilledGap({ role, bags, applied, last }: Desk): boolean {
  return role === "leader" && applied === last && bags[last - 2]?.name === "no-op";
}

/** Returns whether a running server has nothing in this slot, but has an entry in a later one. */
export const hasGapAt = ({ role, bags, last }: Desk, slot: number): boolean =>
  role !== "down" && !bags[slot - 1] && last > slot;

/** Lists the entries in flight to a running server's empty slot, with the indexes of their senders and receivers. */
export function deliveriesIn(
  messages: readonly Pick<Traveler, "id" | "label" | "fate" | "from" | "to" | "progress">[],
  desks: readonly Desk[],
) {
  return messages.flatMap((one) => {
    const from = desks.findIndex(({ id }) => id === one.from);
    const to = desks.findIndex(({ id }) => id === one.to);
    const receiver = desks[to];
    if (one.fate !== "flying" || from < 0 || !receiver || receiver.role === "down") return [];
    return entriesOf(one)
      .filter(({ slot }) => !receiver.bags[slot - 1])
      .map((entry) => ({ ...entry, id: one.id, from, to, progress: one.progress }));
  });
}

/** Lists each server's entries for screen readers, starting at the slot `first`. */
export function describeLogs(desks: readonly Desk[], first: number): string {
  return desks
    .map(({ id, bags }) => {
      const entries = bags.flatMap((bag, i) => (bag ? `${bag.name} in slot ${first + i}` : []));
      return `${id} has ${entries.join(", ") || "nothing"}.`;
    })
    .join(" ");
}
