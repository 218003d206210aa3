/** A close-up of the slow server's line, with a lever for its speed. */
import type { Store } from "../../../protocols/load-balancing/pictures.ts";
import {
  At,
  Chip,
  Handle,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { LONG_LINE, Server } from "./parts/Checkout.tsx";
import { Customer } from "./parts/Customer.tsx";
import { Rope } from "./parts/Shopfront.tsx";

function Picture({ facts: { counters }, width, height }: PictureProps<Store>) {
  const { isForChild } = useEnvironment();
  const { id, line, length, speed } = counters[0]!;
  const [size, text] = width > 500 ? [96, 18] : [62, 13];
  const [front, isSwamped] = [width - 1.6 * size, length > LONG_LINE];
  const step = Math.min(0.6 * size, (front - 0.4 * size) / (line.length || 1));
  return (
    <>
      <rect
        width={width}
        height={height}
        rx={12}
        style={{ fill: isSwamped ? tint("bad") : SCENERY.paper }}
      />
      <Chip
        x={10}
        y={22}
        anchor="start"
        text={`${length} in ${id}’s line`}
        hue={isSwamped ? "bad" : length > 2 ? "warning" : "good"}
        size={text}
      />
      <At y={height / 2}>
        <At x={24} y={-0.1 * size}>
          <Rope span={(front - 24) / 4} size={size} reach={front - 24 - step * line.length} />
        </At>
        {line
          .map((name, i) => (
            <Customer
              key={i}
              name={name}
              x={front - i * step}
              size={0.9 * size}
              mood={i >= LONG_LINE ? "sad" : isSwamped ? "worried" : "neutral"}
            />
          ))
          .toReversed()}
        <At x={width - 0.65 * size}>
          <Server id={id} size={size} isHidden={false} isSwamped={isSwamped} />
        </At>
      </At>
      <Text
        x={0.42 * width}
        y={height - 22}
        anchor="end"
        text={`${id}’s speed${isForChild ? "" : `: ${Math.round(100 * speed)}%`}`}
        size={text}
      />
      <Handle setting="set speed" at={(share) => [width * (0.44 + 0.5 * share), height - 22]} />
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) => `s1 has ${facts.counters[0]!.length} in line.`,
  Picture,
} satisfies Drawing<Store>;
