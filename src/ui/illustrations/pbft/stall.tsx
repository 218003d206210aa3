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
  Person,
  SCENERY,
  Scenery,
  shade,
  SURFACE,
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
const PHASES = ["pre-prepare", "prepare", "commit"];

function verdictOf({ isLate, banks }: Stall): string {
  if (isLate === undefined) return "The clock is ticking…";
  return isLate ? `Too slow! ${banks[0]!.id} loses the crown.` : `${banks[0]!.id} keeps the crown.`;
}

function Picture({ facts, width, height, time }: PictureProps<Stall>) {
  const { banks, stall, timeout, arrived, proposed, heard, prepared, ended, isLate } = facts;
  const { isForChild, measure } = useEnvironment();
  const isWide = width > 500;
  const [size, font, bar] = isWide ? [108, 17, 32] : [58, 13, 22];
  const top = 0.42 * height;
  const rows = [0.62 * height, 0.79 * height] as const;
  const xOf = (at: number) => LEFT + ((width - 2 * LEFT) * at) / Math.max(SPAN, stall);
  const waited = arrived === undefined ? 0 : Math.max(0, (ended ?? time) - arrived);
  const hasBegun = proposed !== undefined && waited > stall;
  // Each phase runs from its own start to the next one's, and none runs past the end of the wait.
  const edges = [proposed, heard, prepared, undefined].map((at) =>
    at === undefined ? waited : Math.min(waited, at - arrived!),
  );
  // Three phases take three hops, whether or not the backups wait that long.
  const needed = hasBegun && heard !== undefined ? edges[0]! + 3 * (heard - proposed) : 0;
  const isServed = banks.filter(({ gold }) => gold !== null).length > 1;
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
      <Scenery width={width} height={height} rx={12} fill={SCENERY.grass} />
      {banks.map(({ id, isPrimary, isLiar, gold }, i) => (
        <At key={id} x={(width * (i + 1.5)) / (banks.length + 1)} y={0.19 * height}>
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
      <At x={width / 10} y={0.19 * height + 0.2 * size}>
        <Person
          id="c1"
          size={0.8 * size}
          mood={isLate || waited >= 0.9 * timeout ? "worried" : isServed ? "happy" : "neutral"}
        />
        <Text y={-0.55 * size} text="c1" size={font} />
      </At>
      <Panel x={8} y={top} width={width - 16} height={height - top - 8} />
      <rect {...box(0, stall, rows[0])} style={{ fill: tint("orange"), stroke: color("orange") }} />
      <rect {...box(0, Math.min(stall, waited), rows[0])} style={{ fill: color("orange") }} />
      {hasBegun && (
        <>
          {isLate && needed > waited && (
            <rect
              {...box(waited, Math.min(needed, SPAN), rows[0])}
              strokeWidth={2}
              strokeDasharray="5 4"
              style={{ fill: tint("blue"), stroke: color("blue") }}
            />
          )}
          {PHASES.map((name, i) => {
            const area = box(edges[i]!, edges[i + 1]!, rows[0]);
            const text = measure(name, font) + 2 < area.width ? name : String(i + 1);
            return (
              <g key={name}>
                <rect {...area} strokeWidth={2} style={{ fill: shade("blue"), stroke: SURFACE }} />
                {!isForChild && area.width > 40 && (
                  <Text
                    x={area.x + area.width / 2}
                    y={rows[0]}
                    text={text}
                    fill={SURFACE}
                    size={font}
                  />
                )}
              </g>
            );
          })}
          <Text
            x={isLate ? xOf(timeout) - 6 : Math.min(xOf(stall), xOf(timeout) - 66)}
            y={rows[0] + bar / 2 + 11}
            anchor={isLate ? "end" : "start"}
            text={isForChild ? "checking" : isLate ? "not done in time" : "3 phases"}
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
      <Handle setting="set stall" at={(ms) => [xOf(ms * MS), rows[0]]} isBare />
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
