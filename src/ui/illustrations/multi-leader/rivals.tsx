/** One write, and the nine others that are in flight at the same time. */
import {
  along,
  Arrow,
  At,
  Emblem,
  ExampleTag,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Island } from "./parts/Island.tsx";

/** The trip that each leader is writing. The first is Alice's. */
const TRIPS = [42, 7, 88, 15, 63, 30, 42, 91, 56, 24];

function Picture({ width, height }: PictureProps<object>) {
  const scale = width > 500 ? 1.4 : 1;
  const own: Point = [width / 2, 0.76 * height];
  const rivals = TRIPS.slice(1).map((trip, i) => {
    const [across, down] = [
      Math.max(-2, Math.min(2, i - 4)),
      [0.11, 0.13, 0.19, 0.44, 0.69][Math.abs(i - 4)]!,
    ];
    return { trip, x: width * (0.5 + 0.19 * across), y: height * down, isSame: trip === TRIPS[0] };
  });
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.water} />
      {rivals.map(({ trip, x, y, isSame }) => {
        const [hitX, hitY] = along([x, y], own, 0.5);
        // West is larger than its rivals, so an arrow has to stop sooner.
        const end = along(own, [x, y], (12 * scale) / Math.hypot(x - own[0], y - own[1]));
        return (
          <g key={trip}>
            <Arrow
              from={[x, y]}
              to={end}
              gap={46 * scale}
              width={isSame ? 5 : 1.5}
              hue={isSame ? "bad" : "gray"}
            />
            <At x={x} y={y} scale={scale}>
              <Island name={isSame ? "East" : "Leader"} hue={isSame ? "orange" : "blue"} />
              <Text
                y={7}
                text={`writes\ntrip ${trip}`}
                size={13}
                hue={isSame ? "bad" : undefined}
              />
            </At>
            {isSame && <Emblem name="collision" x={hitX} y={hitY} size={50 * scale} />}
          </g>
        );
      })}
      <At x={own[0]} y={own[1]} scale={1.25 * scale}>
        <Island name="West" hue="indigo" />
        <Text y={7} text={`writes\ntrip ${TRIPS[0]}`} size={13} hue="bad" />
        <Person id="c1" x={44} y={20} size={34} mood="worried" />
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
