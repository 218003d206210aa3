/** This file draws each command in flight as a bag that moves along its slot, from one log to another. */
import type { Desk } from "../../../../protocols/multi-paxos/airport.ts";
import { At, Envelope, useEnvironment, type Traveler } from "../../kit/index.ts";
import { commandHue } from "./hues.ts";
import { entriesOf } from "./labels.ts";
import { CarryOn } from "./Luggage.tsx";

interface CopiesProps {
  readonly desks: readonly Desk[];
  /** These are the messages between servers. */
  readonly messages: readonly Traveler[];
  /** These are the logs' left edge, the number and the width of their slots, and each log's vertical center. */
  readonly left: number;
  readonly slots: number;
  readonly span: number;
  readonly yOf: (row: number) => number;
}

export function Copies({ desks, messages, left, slots, span, yOf }: CopiesProps) {
  const { isCut, isForChild } = useEnvironment();
  const Copy = isForChild ? Envelope : CarryOn;
  const rowOf = (id: string) => desks.findIndex((desk) => desk.id === id);
  return messages
    .filter(
      ({ from, to, fate }) =>
        fate === "flying" && !isCut(from, to) && desks[rowOf(to)]?.role !== "down",
    )
    .flatMap((one) =>
      entriesOf(one)
        .filter(({ slot }) => slot <= slots)
        .map(({ name, slot }) => (
          <At
            key={`${one.id} ${slot}`}
            x={left + (slot - 0.5) * span}
            y={yOf(rowOf(one.from) + one.progress * (rowOf(one.to) - rowOf(one.from))) - 4}
            scale={Math.min(span / 34, (yOf(1) - yOf(0)) / 38)}
          >
            <Copy hue={commandHue(name)} />
          </At>
        )),
    );
}
