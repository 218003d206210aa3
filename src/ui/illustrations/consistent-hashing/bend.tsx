/** The range of hashes as a number line, which the learner bends into the ring. */
import type { Kitchen } from "../../../protocols/consistent-hashing/kitchen.ts";
import {
  color,
  EDGE,
  SCENERY,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { useDial } from "../kit/use-dial.ts";
import { curve, HASHES } from "./parts/curve.ts";
import { Chef, Wall } from "./parts/Props.tsx";

const WIDE = { margin: 76, chef: 36, setback: 54, rim: 13, font: 18 } as const;
const NARROW = { margin: 61, chef: 22, setback: 44, rim: 9, font: 13 } as const;
/** How far the line can be bent, in percent of a full circle. */
const BENDS = Array.from({ length: 21 }, (_, i) => 5 * i);

function Picture({ facts, width, height }: PictureProps<Kitchen>) {
  const { isForChild } = useEnvironment();
  const dial = useDial("Bend", BENDS, 0, (percent) => `${percent}%`);
  const { margin, chef, setback, rim, font } = width > 500 ? WIDE : NARROW;
  const room = [width - 2 * margin, height - 2.55 * margin] as const;
  const pointAt = curve(dial.value / 100, room);
  const placeOf = (at: number, outward: number) => {
    const [x, y] = pointAt(at, outward);
    return { x, y };
  };
  const endAt = (percent: number) => curve(percent / 100, room)(1);
  const isClosed = dial.value === 100;
  const line = HASHES.map((at) => pointAt(at).join(" ")).join(" L");
  return (
    <>
      <Wall width={width} height={height} />
      <g transform={`translate(${width / 2} ${height / 2})`}>
        {/* The dots show only the way ahead, because the handle's whole track would cross the chefs. */}
        <polyline
          points={BENDS.filter((percent) => percent >= dial.value && percent <= dial.value + 50)
            .map(endAt)
            .join(" ")}
          strokeWidth={2.5}
          strokeDasharray="1 7"
          style={{ fill: "none", stroke: color("blue") }}
        />
        <path
          d={`M${line}`}
          strokeWidth={rim}
          style={{ fill: isClosed ? SCENERY.paper : "none", stroke: SCENERY.wood }}
        />
        {!isForChild &&
          Array.from({ length: 10 }, (_, i) => (
            <g key={i}>
              <path
                d={`M${pointAt(i / 10, rim / 2).join(" ")} L${pointAt(i / 10, -rim).join(" ")}`}
                strokeWidth={2}
                style={{ stroke: EDGE }}
              />
              <Text {...placeOf(i / 10, -rim - font)} text={`${10 * i}`} size={font} />
            </g>
          ))}
        {facts.servers
          .filter(({ seats }) => seats.length === 1)
          .map((server) => {
            const { id, label, seats } = server;
            const [cx, cy] = pointAt(seats[0]!);
            return (
              <g key={id}>
                <circle
                  cx={cx}
                  cy={cy}
                  r={0.7 * rim}
                  strokeWidth={2}
                  style={{ fill: SCENERY.paper, stroke: EDGE }}
                />
                <g transform={`translate(${pointAt(seats[0]!, setback).join(" ")})`}>
                  <Chef
                    server={server}
                    facts={facts}
                    size={chef}
                    isSeated
                    tag={isForChild ? id : `${id} at ${label}`}
                  />
                </g>
              </g>
            );
          })}
        {isClosed && (
          <Text text={isForChild ? "A round\ntable!" : "After 99\ncomes 0."} size={1.3 * font} />
        )}
        {dial.value === 0 && (
          <Text
            y={room[1] / 2 + 1.4 * font}
            text="Pull the end along the dots."
            size={font}
            hue="blue"
          />
        )}
        <Thumb dial={dial} at={endAt} isBare />
      </g>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `A line of hashes from 0 to 99 bends into a ring, so 0 follows 99. ${facts.servers
      .map(({ id, label }) => `${id} is at ${label}.`)
      .join(" ")}`,
  Picture,
} satisfies Drawing<Kitchen>;
