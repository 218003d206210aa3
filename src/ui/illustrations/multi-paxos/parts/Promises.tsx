/** What the latest promises mean for the logs. */
import type { Desk } from "../../../../protocols/multi-paxos/airport.ts";
import { Arrow, useEnvironment, type Traveler } from "../../kit/index.ts";
import { commandHue } from "./hues.ts";

interface PromisesProps {
  readonly desks: readonly Desk[];
  /** The messages between servers. */
  readonly messages: readonly Traveler[];
  /** The edges of the logs, a slot's width, and each log's vertical center. */
  readonly left: number;
  readonly right: number;
  readonly span: number;
  readonly yOf: (row: number) => number;
}

/** Stretches a promise across its sender's empty log, or points from the first slot that it reports to the new leader's. */
export function Promises({ desks, messages, left, right, span, yOf }: PromisesProps) {
  const { isForChild } = useEnvironment();
  return desks.map(({ id, last, bags: [bag] }, row) => {
    const promise = messages.findLast(({ from }) => from === id);
    if (!promise?.label.startsWith("promise") || promise.fate === "lost") return null;
    if (desks.every((desk) => desk.last === 0))
      return (
        <Arrow
          key={id}
          from={[left + 4, yOf(row) - 4]}
          to={[right - 2, yOf(row) - 4]}
          hue="purple"
          width={5}
          label={isForChild ? "Yes, for\nevery line!" : "One promise\ncovers all slots"}
        />
      );
    if (!bag || last > 1 || !promise.label.includes(bag.name) || promise.fate !== "flying")
      return null;
    const goal = desks.findIndex((desk) => desk.id === promise.to);
    return (
      <Arrow
        key={id}
        from={[left + span, yOf(row) - 4]}
        to={[left + span, yOf(goal) - 4]}
        bend={Math.sign(goal - row) * 0.8 * span}
        hue={commandHue(bag.name)}
        width={4}
        label={`${isForChild ? "says" : "reports"}\n${bag.name}`}
      />
    );
  });
}
