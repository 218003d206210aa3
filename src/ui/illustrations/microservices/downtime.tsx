/** A year's downtime as bars on one scale. The availabilities multiply, and the bars add up. */
import type { Uptime } from "../../../protocols/microservices/metrics.ts";
import {
  At,
  Bubble,
  color,
  EDGE,
  Emblem,
  Panel,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { EMBLEMS, Floor, hueAt } from "./parts/props.tsx";

const hoursDown = (up: number): number => (1 - up) * 365 * 24;

function downtimeOf(up: number): string {
  const hours = hoursDown(up);
  return hours < 1 ? `${Math.round(60 * hours)} minutes` : `${hours.toFixed(1)} hours`;
}

function Picture({ facts: { pay, bus, both }, width, height }: PictureProps<Uptime>) {
  const isWide = width > 500;
  const [size, icon] = isWide ? [20, 66] : [13, 42];
  const card = { width: width - 32, height: 0.27 * height };
  const [nameX, upX, barX] = [0.12 * card.width, 0.43 * card.width, 0.5 * card.width];
  const lengthOf = (up: number) =>
    (0.47 * card.width * hoursDown(up)) / Math.max(1, hoursDown(both));
  const bar = { y: 0.48 * card.height, height: 0.34 * card.height, rx: 3, strokeWidth: 1.6 };
  const rows = [
    { name: "pay", emblem: EMBLEMS.pay, up: pay, times: "", plus: "" },
    { name: "bus", emblem: "bus", up: bus, times: "× ", plus: "+ " },
    { name: "A call", emblem: null, up: both, times: "= ", plus: "≈ " },
  ] as const;
  return (
    <>
      <Floor width={width} height={height} />
      <Text x={16 + upX} y={0.06 * height} anchor="end" text="Availability" size={size} />
      <Text x={16 + barX} y={0.06 * height} anchor="start" text="Downtime per year" size={size} />
      {rows.map(({ name, emblem, up, times, plus }, i) => (
        <At key={name} x={16} y={(0.115 + 0.29 * i) * height}>
          <Panel x={0} y={0} {...card} hue={emblem ? undefined : "bad"} />
          <At x={nameX} y={0.39 * card.height}>
            {emblem ? (
              <Emblem name={emblem} size={icon} />
            ) : (
              <Person look={2} size={icon} mood="sad" />
            )}
            {name === "bus" && isWide && up < pay && (
              <Bubble x={38} y={-20} side="right" text="Sorry!" />
            )}
          </At>
          <Text x={nameX} y={0.86 * card.height} text={name} size={isWide ? 17 : 13} />
          <Text
            x={upX}
            y={0.5 * card.height}
            anchor="end"
            text={`${times}${(100 * up).toFixed(2)}%`}
            size={1.2 * size}
          />
          <Text
            x={barX}
            y={0.28 * card.height}
            anchor="start"
            text={plus + downtimeOf(up)}
            size={1.2 * size}
          />
          {name !== "pay" && (
            <rect
              {...bar}
              x={barX + lengthOf(both) - lengthOf(bus)}
              width={lengthOf(bus)}
              style={{ fill: color("orange"), stroke: EDGE }}
            />
          )}
          {name !== "bus" && (
            <rect
              {...bar}
              x={barX}
              width={lengthOf(pay)}
              style={{ fill: color(hueAt("pay")), stroke: EDGE }}
            />
          )}
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { pay, bus, both } }) =>
    `Each year, pay is down for ${downtimeOf(pay)} and the bus for ${downtimeOf(bus)}, so calls fail for ${downtimeOf(both)}.`,
  Picture,
} satisfies Drawing<Uptime>;
