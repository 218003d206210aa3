/** The rent that each leader pays. */
import type { Member } from "../../../../protocols/leader-election/pictures.ts";
import { Arrow, At, Chip, color, Text, tint, useEnvironment, type Point } from "../../kit/index.ts";
import { hueOfRank } from "./members.ts";

export const BILL_WIDTH = 74;

interface BillProps {
  readonly payer: Member;
  readonly rent: number;
  readonly width: number;
  readonly height: number;
  /** Whether another leader pays the same rent. */
  readonly isDuplicate: boolean;
}

/** Draws one payment, centered on the origin. */
export function Bill({ payer: { id, rank }, rent, width, height, isDuplicate }: BillProps) {
  return (
    <>
      <rect
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        rx={3}
        strokeWidth={2}
        style={{ fill: tint(isDuplicate ? "bad" : "green", 0.3), stroke: color(hueOfRank(rank)) }}
      />
      <Text text={`${id}: $${rent}`} size={height < 24 ? 13 : 14} />
    </>
  );
}

/** The left edge of the bills, the center of the first one, and the distance between them. */
const WIDE = { left: 132, top: 68, pitch: 28 };
const NARROW = { left: 48, top: 51, pitch: 20 };
const MAX_BILLS = 3;

interface PaymentsProps {
  readonly payers: readonly Member[];
  readonly rent: number;
  /** Returns the left edge of a leader's crown. */
  readonly crownOf: (member: Member) => Point;
  readonly isElecting: boolean;
  readonly isWide: boolean;
}

/** Draws an arrow from each crown to its payment, which is next to Maya. Without a leader, the payment's place is empty. */
export function Payments({ payers, rent, crownOf, isElecting, isWide }: PaymentsProps) {
  const { isChallenge } = useEnvironment();
  const { left, top, pitch } = isWide ? WIDE : NARROW;
  const right = left + BILL_WIDTH;
  const isDuplicate = payers.length > 1;
  if (payers.length === 0)
    return (
      <Chip
        x={left}
        y={top}
        anchor="start"
        text={`$${rent} due`}
        hue={isElecting ? "gray" : "bad"}
        look="open"
        size={isWide ? 15 : 13}
      />
    );
  return payers
    .toSorted((a, b) => b.rank - a.rank)
    .slice(0, MAX_BILLS)
    .map((payer, i) => {
      const [from, y] = [crownOf(payer), top + i * pitch];
      return (
        <g key={payer.id}>
          {/* The lowest towers are under the bills, and the final challenge's landlord stands in the arrows' way. */}
          {from[0] > right && !isChallenge && (
            <Arrow
              from={from}
              to={[right + 4, y]}
              hue={isDuplicate ? "bad" : "good"}
              width={isWide ? 4 : 2.5}
            />
          )}
          <At x={left + BILL_WIDTH / 2} y={y}>
            <Bill {...{ payer, rent, isDuplicate }} width={BILL_WIDTH} height={0.9 * pitch} />
          </At>
        </g>
      );
    });
}
