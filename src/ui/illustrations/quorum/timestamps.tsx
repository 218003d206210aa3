/** The last two writes on two timelines, real time and timestamps. Their lines cross if a clock swapped their order. */
import type { Stamped } from "../../../protocols/dynamo/pictures.ts";
import { Arrow, Chip, hueOf, Text, type Drawing, type PictureProps } from "../kit/index.ts";

type Writes = readonly Stamped[];

const seconds = (micros: number): string => `${(micros / 1e6).toFixed(1)} s`;

function Picture({ facts, width, height }: PictureProps<Writes>) {
  const size = width > 500 ? 17 : 13;
  const left = 6.6 * size;
  const [top, bottom] = [0.16 * height, 0.84 * height];
  // The timelines show only the order, so that close times stay readable.
  const xOf = (place: number): number => left + (width - left) * (place === 0 ? 0.22 : 0.68);
  const isSwapped = facts.length > 1 && facts[0]!.tag.counter > facts[1]!.tag.counter;
  return (
    <>
      {[top, bottom].map((y, i) => (
        <g key={y}>
          <Text x={4} y={y} anchor="start" size={size} text={i === 0 ? "Real time" : "Timestamp"} />
          <Arrow from={[left - 10, y]} to={[width - 4, y]} />
        </g>
      ))}
      {facts.map(({ city, at, tag }, i) => {
        const place = isSwapped ? 1 - i : i;
        return (
          <g key={i}>
            <Arrow
              from={[xOf(i), top + size]}
              to={[xOf(place), bottom - size]}
              hue={hueOf(city)}
              width={4}
            />
            <Chip
              x={xOf(i)}
              y={top}
              text={`${city} ${seconds(at)}`}
              hue={hueOf(city)}
              size={size}
            />
            <Chip
              x={xOf(place)}
              y={bottom}
              text={`${city} ${seconds(tag.counter)}`}
              hue={hueOf(city)}
              look="solid"
              size={size}
            />
          </g>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 150],
    [360, 115],
  ],
  describe: ({ facts }) =>
    facts
      .map(
        ({ city, at, tag }) =>
          `${city} was written at ${seconds(at)} and stamped ${seconds(tag.counter)}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Writes>;
