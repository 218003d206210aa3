/** A run's events wait in line at a bank, ordered by happened-before or else by timestamp and name. */
import type { Lineup } from "../../../protocols/lamport-clocks/trails.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Emblem,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Friend } from "./parts/Friend.tsx";
import { hueFor } from "./parts/people.ts";

function Picture({ facts: { stones, line, path, isTotal }, width, height }: PictureProps<Lineup>) {
  const [size, font] = width > 500 ? [112, 22] : [62, 14];
  const xOf = (place: number) => (width * (place + 0.5)) / line.length;
  const [row, under] = [0.63 * height, 0.89 * height];
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.sky }} />
      <rect y={0.35 * height} width={width} height={height} style={{ fill: SCENERY.grass }} />
      <rect y={row + size / 4} width={width} height={height} style={{ fill: SCENERY.sand }} />
      <Emblem name="bank" x={0.8 * size} y={0.35 * height - 0.55 * size} size={1.3 * size} />
      {path.slice(1).map((to, i) => (
        <Arrow
          key={to}
          from={[xOf(line.indexOf(path[i]!)), under - font]}
          to={[xOf(line.indexOf(to)), under - font]}
          bend={-0.8 * font}
          gap={10}
          hue="warning"
          width={4}
        />
      ))}
      <Text
        x={width / 2}
        y={height - font}
        text="Arrows: happened before"
        size={Math.max(13, font - 5)}
      />
      {stones.map(({ node, stamp }, i) => {
        const place = line.indexOf(i);
        const isLoose = !path.includes(i);
        return (
          <At key={i} x={place < 0 ? 0.46 * width : xOf(place)} y={place < 0 ? 0.23 * height : row}>
            <Friend
              id={node}
              size={size}
              mood={place < 0 ? "worried" : isLoose ? "happy" : "neutral"}
            />
            <Chip
              y={0.55 * size}
              text={`${stamp}, ${node}`}
              hue={hueFor(node)}
              look="solid"
              size={font}
            />
            {isLoose &&
              (isTotal ? (
                <Bubble
                  y={-0.6 * size}
                  shift={size}
                  text={"We both have a 1,\nand P comes before R."}
                  size={font}
                />
              ) : (
                <Bubble
                  x={0.5 * size}
                  side="right"
                  text={"No arrows for me.\nWhere do I go?"}
                  size={font}
                />
              ))}
          </At>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { stones, line } }) =>
    `In line: ${line.map((i) => `${stones[i]!.node}’s ${stones[i]!.stamp}`).join(", ") || "no one"}. Events without a place: ${stones.length - line.length}.`,
  Picture,
} satisfies Drawing<Lineup>;
