/** The four banks above a timeline on which the primary's stall pushes the three phases toward the timeout. */
import type { Stall } from "../../../protocols/pbft/costs.ts";
import {
  At,
  Chip,
  color,
  Crown,
  Emblem,
  Handle,
  Head,
  hueOf,
  Panel,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Building } from "./parts/Building.tsx";

const MS = 1000;
/** The time that the timeline covers, unless the stall is longer. */
const SPAN = 1250 * MS;
const LEFT = 28;

function verdictOf({ isLate, banks }: Stall): string {
  if (isLate === undefined) return "The clock is ticking…";
  return isLate ? `Too slow! ${banks[0]!.id} loses the crown.` : `${banks[0]!.id} keeps the crown.`;
}

function Picture({ facts, width, height, time }: PictureProps<Stall>) {
  const { banks, stall, timeout, arrived, proposed, ended, isLate } = facts;
  const { isForChild } = useEnvironment();
  const isWide = width > 500;
  const [size, font, bar] = isWide ? [112, 17, 30] : [66, 13, 22];
  const top = 0.42 * height;
  const rows = [0.62 * height, 0.79 * height] as const;
  const xOf = (at: number) => LEFT + ((width - 2 * LEFT) * at) / Math.max(SPAN, stall);
  const waited = arrived === undefined ? 0 : Math.max(0, (ended ?? time) - arrived);
  const hasBegun = proposed !== undefined && waited > stall;
  const hue = isLate === undefined ? "gray" : isLate ? "bad" : "good";
  const box = (from: number, to: number, y: number) => ({
    x: xOf(from),
    y: y - bar / 2,
    width: xOf(to) - xOf(from),
    height: bar,
    rx: 4,
  });
  const delay = stall === 0 ? "starts right away" : `stalls ${stall / MS} ms`;
  const labels = [
    isForChild ? `${banks[0]!.id} dawdles` : `${banks[0]!.id} ${delay}`,
    isForChild ? "The others count" : `The backups wait ${Math.round(waited / MS)} ms`,
  ];
  return (
    <g>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.grass }} />
      {banks.map(({ id, isPrimary, isLiar, gold }, i) => (
        <At key={id} x={(width * (i + 0.5)) / banks.length} y={0.19 * height}>
          <Building
            width={size}
            height={0.55 * size}
            roof={0.42 * size}
            hasHorns={isLiar || (i === 0 && stall > 0)}
          />
          {isForChild ? (
            <Head id={id} y={-0.16 * size} size={0.32 * size} />
          ) : (
            <Text y={-0.17 * size} text={id} size={font} />
          )}
          {isPrimary && <Crown y={-0.5 * size} size={0.36 * size} />}
          {gold !== null ? (
            <Chip y={0.28 * size} text={gold} hue={hueOf(gold)} look="solid" size={font} />
          ) : (
            arrived !== undefined && (
              <Emblem
                name={i === 0 && proposed === undefined ? "snail" : "hourglass-not-done"}
                y={0.28 * size}
                size={0.42 * size}
              />
            )
          )}
        </At>
      ))}
      <Panel x={8} y={top} width={width - 16} height={height - top - 8} />
      <rect {...box(0, stall, rows[0])} style={{ fill: tint("orange"), stroke: color("orange") }} />
      <rect {...box(0, Math.min(stall, waited), rows[0])} style={{ fill: color("orange") }} />
      {hasBegun && (
        <>
          <rect {...box(stall, waited, rows[0])} style={{ fill: color("blue") }} />
          <Text
            x={Math.min(xOf(stall), xOf(timeout) - (isLate ? 112 : 66))}
            y={rows[0] + bar / 2 + 11}
            anchor="start"
            text={isForChild ? "checking" : isLate ? "phases cut short" : "3 phases"}
            hue="blue"
            size={13}
          />
        </>
      )}
      <rect {...box(0, timeout, rows[1] + 8)} style={{ fill: tint("gray") }} />
      <rect {...box(0, waited, rows[1] + 8)} style={{ fill: color(hue) }} />
      {labels.map((text, i) => (
        <Text
          key={i}
          x={LEFT}
          y={rows[i]! + 8 * i - bar / 2 - 12}
          anchor="start"
          {...{ text }}
          size={font}
        />
      ))}
      <path
        d={`M${xOf(timeout)} ${top + 30} V${rows[1] + bar}`}
        strokeWidth={2.5}
        strokeDasharray="6 5"
        style={{ stroke: color("bad") }}
      />
      <Chip
        x={xOf(timeout)}
        y={top + 20}
        text={isForChild ? "Ten!" : `${timeout / MS} ms timeout`}
        hue="bad"
        look="solid"
        size={font}
      />
      {arrived !== undefined && (
        <Chip x={width / 2} y={0.925 * height} text={verdictOf(facts)} hue={hue} size={font} />
      )}
      <Handle setting="set stall" at={(ms) => [xOf(ms * MS), rows[0]]} />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => `The primary stalls for ${facts.stall / MS} ms. ${verdictOf(facts)}`,
  Picture,
} satisfies Drawing<Stall>;
