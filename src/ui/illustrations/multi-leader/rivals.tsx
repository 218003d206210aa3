/** One write, and the nine others that are in flight at the same time. */
import {
  along,
  Arrow,
  At,
  Bubble,
  Chip,
  Emblem,
  Explained,
  ExampleTag,
  Person,
  SCENERY,
  Scenery,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Island } from "./parts/Island.tsx";

/** The trip that each leader is writing. The first is Alice's. */
const TRIPS = [42, 7, 88, 15, 63, 30, 42, 91, 56, 24];

/** How far each write has come, as a fraction of the way to West. */
const PROGRESS = 0.36;

function Picture({ width, height }: PictureProps<object>) {
  const isWide = width > 500;
  const [scale, size] = isWide ? [1.6, 17] : [1, 13];
  const own: Point = [width / 2, height - 70 * scale];
  const reach = [width / 2 - 30 * scale, own[1] - 26 * scale] as const;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.water} />
      {TRIPS.slice(1).map((trip, i) => {
        const angle = ((i - 4) * Math.PI) / 8;
        const from: Point = [
          own[0] + reach[0] * Math.sin(1.08 * angle),
          own[1] - reach[1] * Math.cos(angle),
        ];
        const isSame = trip === TRIPS[0];
        const distance = Math.hypot(from[0] - own[0], from[1] - own[1]);
        // On a phone, neighboring postcards need the wider part of the fan.
        const [x, y] = along(from, own, isWide ? PROGRESS : 44 / distance);
        return (
          <g key={trip}>
            <Arrow
              from={from}
              to={along(own, from, (46 * scale) / distance)}
              width={isSame ? 5 : 1.5}
              hue={isSame ? "bad" : "gray"}
            />
            <At x={from[0]} y={from[1]} scale={0.52 * scale}>
              <Island hue={isSame ? "orange" : "blue"} />
            </At>
            <Explained as={!isSame && "Rival: another leader’s write, still in flight"}>
              <Chip
                x={x}
                y={y}
                text={`trip\n${trip}`}
                size={isSame ? size + 3 : size}
                hue={isSame ? "bad" : "blue"}
                look={isSame ? "solid" : "soft"}
              />
            </Explained>
          </g>
        );
      })}
      <At x={own[0]} y={own[1]} scale={scale}>
        <Emblem name="collision" x={20} y={-42} size={42} />
        <At y={6} scale={1.3}>
          <Island name="West" hue="indigo" />
        </At>
        <Chip y={18} text={`trip ${TRIPS[0]}`} size={14} hue="bad" look="solid" />
        <Person id="c1" x={52} y={44} size={42} mood="worried" />
        <Bubble x={72} y={48} side="right" text="My trip!" size={13} hue="bad" />
      </At>
      <ExampleTag x={10} y={height - 18} anchor="start" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Alice writes trip 42 at West. Nine other leaders each have a write in flight, and one of them is also for trip 42.",
  Picture,
} satisfies Drawing<object>;
