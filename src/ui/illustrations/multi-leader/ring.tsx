/** A postcard goes around a ring and collects each leader’s stamp, until it reaches a leader that has stamped it. */
import {
  along,
  Arrow,
  At,
  Bubble,
  Chip,
  Emblem,
  ExampleTag,
  Panel,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { EMBLEMS } from "./parts/Card.tsx";
import { Island } from "./parts/Island.tsx";
import { HUES, LEADERS } from "./parts/relay.ts";

/** The leaders in the order in which the postcard visits them. */
const ROUTE = [0, 3, 2, 1];
/** Each leader's place, as fractions of the picture's size. */
const PLACES: readonly Point[] = [
  [0.13, 0.5],
  [0.5, 0.13],
  [0.87, 0.5],
  [0.5, 0.86],
];
/** How long one hop takes, in simulated µs. */
const HOP = 600_000;

function Picture({ width, height, time }: PictureProps<null>) {
  const scale = width > 500 ? 1.45 : 1;
  const hops = Math.min(ROUTE.length, time / HOP);
  const isBack = hops === ROUTE.length;
  const stopAt = (step: number): Point => {
    const [x, y] = PLACES[ROUTE[step % ROUTE.length]!]!;
    return [x * width, y * height];
  };
  const step = Math.floor(hops);
  const [x, y] = along(stopAt(step), stopAt(step + 1), 0.33 + 0.34 * (hops - step));
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.water} />
      <ExampleTag x={width - 8} y={17} anchor="end" size={13} />
      {ROUTE.map((leader, i) => (
        <g key={leader}>
          <Arrow
            from={stopAt(i)}
            to={stopAt(i + 1)}
            gap={53 * scale}
            width={i <= step ? 3 * scale : 2}
            hue={i <= step ? "green" : "gray"}
          />
          <At x={stopAt(i)[0]} y={stopAt(i)[1]} scale={scale}>
            <Island name={LEADERS[leader]!} hue={HUES[leader]!} />
            {i <= step && <Emblem name={EMBLEMS["Oslo"]!} y={9} size={30} />}
          </At>
        </g>
      ))}
      {isBack ? (
        <Bubble
          x={stopAt(0)[0]}
          y={stopAt(0)[1] - 30 * scale}
          shift={-3 * scale}
          text={"My stamp!\nI’ll drop it."}
          size={13 * scale}
        />
      ) : (
        <At x={x} y={y} scale={scale}>
          <Panel x={-16} y={-13} width={32} height={26} />
          <Emblem name={EMBLEMS["Oslo"]!} size={20} />
        </At>
      )}
      <At x={width / 2} y={height / 2} scale={scale}>
        <Panel x={-64} y={-42} width={128} height={84} />
        <Text y={-27} text="Oslo’s stamps" size={14} />
        {ROUTE.slice(0, step + 1).map((leader, i) => (
          <Chip
            key={leader}
            x={i % 2 ? 30 : -30}
            y={i < 2 ? -2 : 24}
            width={54}
            text={LEADERS[leader]!}
            hue={HUES[leader]}
            look="solid"
            size={13}
          />
        ))}
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Oslo goes from West to South, East, and North, and each leader stamps it. When it returns, West finds its own stamp and drops it.",
  Picture,
} satisfies Drawing<null>;
