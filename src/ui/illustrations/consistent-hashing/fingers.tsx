/** An example of a crowded ring, on which one server knows only a few of the others. */
import {
  Arrow,
  At,
  ExampleTag,
  FAINT,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Portrait } from "./parts/Portrait.tsx";
import { Hat, Wall } from "./parts/Props.tsx";

const SERVERS = 32;
const FINGERS = [1, 2, 4, 8, 16];

function Picture({ width, height }: PictureProps<null>) {
  const [radius, font] = [0.39 * height, width > 500 ? 20 : 13];
  // The server with the shortcuts sits on the left.
  const placeOf = (i: number, r = radius): Point => [
    width / 2 - r * Math.cos((2 * Math.PI * i) / SERVERS),
    0.54 * height - r * Math.sin((2 * Math.PI * i) / SERVERS),
  ];
  return (
    <>
      <Wall width={width} height={height} />
      <ExampleTag x={width - 6} y={24} anchor="end" size={13} isStacked />
      <circle
        cx={width / 2}
        cy={0.54 * height}
        r={radius}
        strokeWidth={6}
        style={{ fill: SCENERY.paper, stroke: FAINT }}
      />
      {Array.from({ length: SERVERS - 1 }, (_, i) => {
        const [[x, y], isKnown] = [placeOf(i + 1), FINGERS.includes(i + 1)];
        return (
          <At key={i} x={x} y={y + font} opacity={isKnown ? 1 : 0.35}>
            <Hat hue={isKnown ? "orange" : "gray"} size={1.5 * font} />
          </At>
        );
      })}
      {FINGERS.map((distance) => {
        const [x, y] = placeOf(distance, radius + 2.1 * font);
        return (
          <g key={distance}>
            <Arrow
              from={placeOf(0, radius - font)}
              to={placeOf(distance, radius - font)}
              bend={-Math.min(32, 8 * distance)}
              hue="blue"
              width={3}
            />
            <Text x={x} y={y} text={`+${distance}`} size={font} hue="blue" />
          </g>
        );
      })}
      <At x={width / 2 - radius - 6} y={0.54 * height + font}>
        <Portrait server={1} size={2.2 * font} mood="happy" />
      </At>
      <Text
        x={width / 2}
        y={0.74 * height}
        text={`${SERVERS} servers, but\ns1 knows only ${FINGERS.length}`}
        size={1.15 * font}
      />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example. Among 32 servers, one knows only those that are 1, 2, 4, 8, and 16 positions ahead.",
  Picture,
} satisfies Drawing<null>;
