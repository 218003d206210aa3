/** A message that the learner can flip between the truth and “retreat.” */
import type { ReactNode } from "react";
import type { Plan } from "../../../../protocols/byzantine-generals/messages.ts";
import { Clickable, color, tint, useEnvironment } from "../../kit/index.ts";
import { HUES } from "./Props.tsx";

/** Returns a function that tells what one general will say to another, if the real order is “attack.” */
export function useDrafts(commander: string): (from: string, to: string) => Plan {
  const { nodeOf } = useEnvironment();
  const isFlipped = (from: string, to: string) =>
    nodeOf(from)?.lies?.some((lie) => lie.to === to && lie.claim === "retreat");
  return (from, to) => (isFlipped(from, to) || isFlipped(commander, from) ? "retreat" : "attack");
}

interface EnvelopeProps {
  readonly from: string;
  readonly to: string;
  readonly topic: "order" | "report";
  readonly plan: Plan;
  readonly width: number;
  readonly height: number;
  readonly isLocked?: boolean;
  readonly children: ReactNode;
}

/** Draws an envelope around the origin. */
export function Envelope({
  from,
  to,
  topic,
  plan,
  width,
  height,
  isLocked,
  children,
}: EnvelopeProps) {
  const [x, y] = [-width / 2, -height / 2];
  const paper = (
    <>
      <rect
        {...{ x, y, width, height }}
        rx={4}
        strokeWidth={1.6}
        style={{ fill: tint(HUES[plan]), stroke: color(HUES[plan]) }}
      />
      <path
        d={`M${x + 2} ${y + 2} L0 ${y + 0.26 * height} L${-x - 2} ${y + 2}`}
        strokeWidth={1.2}
        style={{ fill: "none", stroke: color(HUES[plan]) }}
      />
      {children}
    </>
  );
  if (isLocked) return paper;
  return (
    <Clickable
      subject={{ type: "lie", from, to, topic, claim: "retreat" }}
      x={x - 2}
      y={y - 2}
      width={width + 4}
      height={height + 4}
    >
      {paper}
    </Clickable>
  );
}
