/** In the takeover role-play, the learner can drag Bob's booking to a slot of their log. */
import { At, Clickable, Token, useEnvironment, type Point } from "../../kit/index.ts";
import { Suitcase } from "./Luggage.tsx";

const SLOTS = [2, 4];
const labelOf = (slot: number) => `Accept for slot ${slot}`;

interface NewBookingProps {
  /** These are where the bag waits, the top left corner of the learner's log, and the size of a slot. */
  readonly at: Point;
  readonly log: Point;
  readonly span: number;
  readonly height: number;
}

export function NewBooking({ at: [x, y], log: [left, top], span, height }: NewBookingProps) {
  const choices = SLOTS.map(labelOf);
  if (!choices.some(useEnvironment().isOffered)) return null;
  return (
    <>
      {SLOTS.map((slot) => (
        <Clickable
          key={slot}
          subject={{ type: "choice", label: labelOf(slot) }}
          x={left + (slot - 1) * span}
          y={top}
          width={span}
          height={height}
        />
      ))}
      <At x={x} y={y}>
        <Token choices={choices} x={-42} y={-30} width={84} height={56}>
          <Suitcase
            bag={{ name: "Bob", ballot: 0, isKnown: false }}
            width={68}
            height={40}
            hasBallots={false}
          />
        </Token>
      </At>
    </>
  );
}
