/** Two rolls of coins compare what Mallory earns in the long run with and without hiding blocks. */
import { useState } from "react";
import { At, Chip, Emblem, SCENERY, Scenery, Text } from "../../kit/index.ts";
import { Thumb } from "../../kit/Thumb.tsx";
import { createDial } from "../../kit/use-dial.ts";
import { selfishShare } from "./selfish.ts";

const SHARES = [10, 15, 20, 25, 30, 35, 40, 45];
/** Her largest share earns about this many coins. */
const MOST = 66;

export function Earnings({ width, height }: Record<"width" | "height", number>) {
  const [share, setShare] = useState(40);
  const earned = Math.round(100 * selfishShare(share / 100));
  const [size, coin] = width > 500 ? [18, 30] : [13, 21];
  const left = 14 + 6.2 * size + coin;
  const pitch = (width - left - 7.2 * size - coin / 2) / MOST;
  const isProfit = earned > share;
  const rolls = [
    { plan: "Plays fair", coins: share, text: `${share}`, isBest: false },
    {
      plan: "Hides blocks",
      coins: earned,
      text: `${earned} (${isProfit ? "+" : "−"}${Math.abs(earned - share)})`,
      isBest: isProfit,
    },
  ];
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sand} />
      <Text
        x={width / 2}
        y={0.12 * height}
        text="How many of 100 rewards does Mallory get?"
        size={size}
      />
      {rolls.map(({ plan, coins, text, isBest }, i) => (
        <At key={plan} y={height * (0.35 + 0.24 * i)}>
          <Text x={12} anchor="start" text={plan} size={size} weight={500} />
          {Array.from({ length: coins }, (_, k) => (
            <Emblem key={k} name="coin" x={left + pitch * k} size={coin} />
          ))}
          <Chip
            x={left + pitch * coins + coin / 2 + 2}
            anchor="start"
            text={text}
            hue={isBest ? "bad" : "gray"}
            look={isBest ? "solid" : "soft"}
            size={size}
          />
        </At>
      ))}
      <Text
        x={12}
        y={0.85 * height}
        anchor="start"
        text={`Her hash power: ${share}%`}
        size={size}
      />
      <Thumb
        dial={createDial("Mallory’s hash power", SHARES, [share, setShare], (one) => `${one}%`)}
        at={(one) => [width * (0.46 + (0.47 * (one - 10)) / 35), 0.85 * height]}
      />
    </>
  );
}
