/** What Bot has paid in the final challenge's last round. */
import type { Gate } from "../../../../protocols/api-gateway/theater.ts";
import { Chip, Emblem } from "../../kit/index.ts";

const [PER_BAG, MOST_BAGS] = [10, 18];

interface TakingsProps {
  readonly gates: readonly Gate[];
  /** The room for the money, to the left of the origin, and for the total, to its right. */
  readonly length: number;
  readonly booth: number;
}

/** Draws a row of money that grows along the lobby's floor. It isn't made of coins, because those are tokens. */
export function Takings({ gates, length, booth }: TakingsProps) {
  const paid = gates.reduce((sum, { forwarded }) => sum + forwarded, 0);
  const size = length > 150 ? 36 : 22;
  const pitch = (length - size - 8) / MOST_BAGS;
  return (
    <>
      {Array.from({ length: Math.min(MOST_BAGS, Math.ceil(paid / PER_BAG)) }, (_, i) => (
        <Emblem
          key={i}
          name="money-bag"
          x={-size / 2 - 4 - pitch * i}
          y={11 - size / 2 - (i % 2) * 0.25 * size}
          size={size}
        />
      ))}
      <Chip
        x={booth / 2}
        text={`${paid} paid`}
        hue="good"
        look="solid"
        size={length > 150 ? 16 : 13}
      />
    </>
  );
}
