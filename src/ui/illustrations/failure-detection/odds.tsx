/** The odds of a false alarm on one link, above the crowd that has all of those links. */
import type { Odds } from "../../../protocols/failure-detection/club.ts";
import {
  At,
  Chip,
  ExampleTag,
  Head,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Heart, Helicopter, Peak } from "./parts/Scenery.tsx";

const [MAX_HEADS, PER_ROW] = [100, 20];

function Picture({ facts: { climbers, loss, oneIn }, width, height }: PictureProps<Odds>) {
  const [step, cell, size] = [width / 4.4, width / (PER_ROW + 1), width < 500 ? 14 : 22];
  const [y, lawn] = [0.2 * height, height - 5.4 * cell];
  return (
    <>
      <Peak width={width} height={lawn} isPale />
      <Scenery y={lawn} width={width} height={height - lawn} fill={SCENERY.grass} />
      {[0, 1, 2].map((i) => (
        <At key={i} x={(i + 0.5) * step} y={y}>
          <Heart size={0.48 * step} isLost />
          <Text x={step / 2} text={i < 2 ? "×" : "="} size={1.5 * size} />
          <Chip y={0.4 * step} text={`${Math.round(100 * loss)}% lost`} size={size} />
        </At>
      ))}
      <At x={3.7 * step} y={y}>
        <Helicopter size={0.85 * step} />
        <Chip
          y={0.4 * step}
          text={`1 in ${oneIn.toLocaleString("en-US")}`}
          hue="orange"
          look="solid"
          size={size}
        />
      </At>
      <Chip
        x={width / 2}
        y={lawn - size}
        text={`${climbers} climbers, each checking on ${climbers - 1}`}
        hue="green"
        size={size}
      />
      {Array.from({ length: Math.min(climbers, MAX_HEADS) }, (_, i) => {
        const row = Math.floor(i / PER_ROW);
        return (
          <Head
            key={i}
            look={i + 3 * row}
            mood="happy"
            x={((i % PER_ROW) + 0.75 + (row % 2) / 2) * cell}
            y={lawn + (row + 0.75) * cell}
            size={0.78 * cell}
          />
        );
      })}
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `The chance of three losses in a row is 1 in ${facts.oneIn}. There are ${facts.climbers} climbers.`,
  Picture,
} satisfies Drawing<Odds>;
