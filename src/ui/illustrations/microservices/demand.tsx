/** Little's law as a rectangle of threads: a column for each second of waiting, and a row for each arrival per second. */
import type { Demand } from "../../../protocols/microservices/pictures.ts";
import { At, Person, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import { Floor, hueAt } from "./parts/props.tsx";

/** The most threads that are drawn. */
const MAX_SHOWN = 100;

const sumOf = ({ rate, wait, threads }: Demand): string =>
  `${rate} × ${wait} = ${rate * wait} threads${rate * wait > threads ? `, but only ${threads} exist` : ""}`;

function Picture({ facts, width, height }: PictureProps<Demand>) {
  const { rate, wait, threads } = facts;
  const rows = Math.max(1, Math.ceil(rate));
  const [cell, row] = [(width - 76) / Math.max(10, wait), (height - 54) / Math.max(3, rows)];
  return (
    <>
      <Floor width={width} height={height} />
      <Text x={34} y={height / 2} text={`${rate} per\nsecond`} />
      <Text x={width / 2 + 30} y={14} text={`‹ each waits ${wait} seconds ›`} />
      {Array.from({ length: Math.min(MAX_SHOWN, Math.ceil(rate * wait)) }, (_, i) => (
        <At
          key={i}
          x={68 + (Math.floor(i / rows) + 0.5) * cell}
          y={26 + ((i % rows) + 0.5) * row}
          opacity={i < threads ? 1 : 0.25}
        >
          <Person look={i} size={0.9 * row} shirt={hueAt("recs")} mood="asleep" />
        </At>
      ))}
      <Text
        x={width / 2}
        y={height - 14}
        text={sumOf(facts)}
        size={16}
        hue={rate * wait > threads ? "bad" : "good"}
      />
    </>
  );
}

export default {
  sizes: [
    [360, 170],
    [360, 140],
  ],
  describe: ({ facts }) => `${sumOf(facts)}.`,
  Picture,
} satisfies Drawing<Demand>;
