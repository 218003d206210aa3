/** This file draws each proposal in flight as a small bag that drops into the slot where it will be stored. */
import type { Desk } from "../../../../protocols/multi-paxos/airport.ts";
import { At, Envelope, Explained, useEnvironment, type Traveler } from "../../kit/index.ts";
import { commandHue } from "./hues.ts";
import { deliveriesIn } from "./logs.ts";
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
  const largest = Math.min(span / 34, (yOf(1) - yOf(0)) / 38, 2.6);
  const proposals = messages.filter(
    ({ from, to, label }) => label.startsWith("accept ") && !isCut(from, to),
  );
  return deliveriesIn(proposals, desks)
    .filter(({ slot }) => slot <= slots)
    .map(({ id, name, slot, from, to, progress }) => (
      <At
        key={`${id} ${slot}`}
        x={left + (slot - 0.5) * span}
        y={yOf(to + 0.25 * (1 - progress) * Math.sign(from - to))}
        scale={largest * (0.6 + 0.4 * progress)}
      >
        <Explained as="Small bag: a copy of a command, on its way to this slot">
          <Copy hue={commandHue(name)} />
        </Explained>
      </At>
    ));
}
