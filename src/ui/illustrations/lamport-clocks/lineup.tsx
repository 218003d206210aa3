/** A run's events line up as stones, ordered by happened-before or else by timestamp and name. */
import type { Lineup } from "../../../protocols/lamport-clocks/trails.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  SCENERY,
  Scenery,
  shade,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Face } from "./parts/Friend.tsx";
import { hueFor } from "./parts/people.ts";

function Picture({ facts: { stones, line, path, isTotal }, width, height }: PictureProps<Lineup>) {
  const [size, font] = width > 500 ? [112, 22] : [62, 14];
  // A partial order leaves a gap on both sides of every stone.
  const gaps = isTotal ? [] : Array.from({ length: line.length + 1 }, (_, i) => i - 0.5);
  const xOf = (place: number) =>
    isTotal
      ? (width * (place + 0.5)) / line.length
      : (width * (place + 0.75)) / (line.length + 0.5);
  const loose = stones.find((_, i) => !path.includes(i));
  const [row, under] = [0.63 * height, 0.89 * height];
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <Scenery y={0.35 * height} width={width} height={height} fill={SCENERY.grass} />
      <Scenery y={row + size / 4} width={width} height={height} fill={SCENERY.sand} />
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
      {loose &&
        gaps.map((place) => (
          <At key={place} x={xOf(place)} y={row}>
            <circle
              r={0.23 * size}
              strokeWidth={2.5}
              strokeDasharray="6 5"
              style={{ fill: SURFACE, stroke: color(hueFor(loose.node)) }}
            />
            <Text text="?" size={1.3 * font} weight={800} hue={hueFor(loose.node)} />
          </At>
        ))}
      {stones.map(({ node, stamp }, i) => {
        const place = line.indexOf(i);
        const isLoose = !path.includes(i);
        const hue = hueFor(node);
        return (
          <At key={i} x={place < 0 ? width / 2 : xOf(place)} y={place < 0 ? 0.27 * height : row}>
            <circle
              r={0.38 * size}
              strokeWidth={3}
              style={{
                fill: isLoose ? tint(hue) : shade(hue),
                stroke: isLoose ? color(hue) : EDGE,
              }}
            />
            <Text
              text={String(stamp)}
              size={2 * font}
              weight={800}
              fill={isLoose ? shade(hue) : SURFACE}
            />
            {isLoose && (
              <Face
                id={node}
                y={-0.58 * size}
                size={0.5 * size}
                mood={isTotal ? "happy" : "worried"}
              />
            )}
            <Chip y={0.55 * size} text={node} hue={hue} look="solid" size={font} />
            {isLoose &&
              (isTotal ? (
                <Bubble
                  y={-0.9 * size}
                  shift={size}
                  text={"We both have a 1,\nand P comes before R."}
                  size={font}
                />
              ) : (
                <Bubble
                  x={0.4 * size}
                  y={-0.5 * size}
                  side="right"
                  text={"I fit in\nany gap!"}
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
