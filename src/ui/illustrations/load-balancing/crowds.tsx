/** A close-up of every server's line, drawn as a crowd that grows upward like a bar in a chart. */
import type { Store } from "../../../protocols/load-balancing/pictures.ts";
import { At, FAINT, SCENERY, Text, tint, type Drawing, type PictureProps } from "../kit/index.ts";
import { LONG_LINE, Server } from "./parts/Checkout.tsx";
import { Customer } from "./parts/Customer.tsx";

function Picture({ facts: { counters }, width, height }: PictureProps<Store>) {
  const [size, abreast, server, text] = width > 500 ? [54, 4, 44, 20] : [36, 3, 30, 15];
  const column = width / counters.length;
  const gap = (column - 8 - 0.8 * size) / (abreast - 1);
  const floor = height - server - 6 - size / 2;
  return counters.map(({ id, line, length }, place) => {
    const isSwamped = length > LONG_LINE;
    const rows = Math.ceil(line.length / abreast);
    const rise = Math.min(0.62 * size, (floor - size / 2 - 6) / Math.max(1, rows - 1));
    return (
      <At key={id} x={(place + 0.5) * column}>
        <rect
          x={2 - column / 2}
          y={1}
          width={column - 4}
          height={height - 2}
          rx={10}
          style={{ fill: isSwamped ? tint("bad", 0.18) : SCENERY.paper, stroke: FAINT }}
        />
        {line
          .map((name, i) => (
            <Customer
              key={i}
              name={name}
              x={((i % abreast) - (Math.min(abreast, line.length) - 1) / 2) * gap}
              y={floor - Math.floor(i / abreast) * rise}
              size={size}
              mood={i >= LONG_LINE ? "sad" : isSwamped ? "worried" : "happy"}
            />
          ))
          .toReversed()}
        <At y={height - server / 2 - 5}>
          <Text x={-0.35 * column} text={id} size={text} />
          <At x={-0.07 * column}>
            <Server id={id} size={0.9 * server} isHidden={false} isSwamped={isSwamped} />
          </At>
          <Text
            x={0.29 * column}
            text={String(length)}
            hue={isSwamped ? "bad" : "blue"}
            size={1.15 * text}
          />
        </At>
      </At>
    );
  });
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) =>
    facts.counters.map(({ id, length }) => `${id}: ${length} in line.`).join(" "),
  Picture,
} satisfies Drawing<Store>;
