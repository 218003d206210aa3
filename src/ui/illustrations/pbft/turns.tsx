/** One row for each view, with its primary and a bar that fills while a backup waits for the request. */
import type { Turns } from "../../../protocols/pbft/costs.ts";
import {
  At,
  Chip,
  color,
  Crown,
  Panel,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Building, Truck } from "./parts/Building.tsx";

const SECOND = 1_000_000;
const ROWS = 3;
const PHASES = ["pre-prepare", "prepare", "commit"];
/** The time that a row covers. */
const SPAN = 2 * SECOND;

function verdictOf({ began, ended = began, isLate }: Turns["turns"][number]): string {
  if (isLate === undefined) return "Waiting…";
  if (isLate) return "Too slow!";
  return `Done in ${(ended - began) / SECOND} s!`;
}

function Picture({ facts: { turns }, width, height, time }: PictureProps<Turns>) {
  const [size, font, bar] = width > 500 ? [96, 19, 36] : [52, 13, 26];
  const row = (height - 8) / ROWS;
  const left = 1.5 * size + 4;
  const lengthOf = (span: number) => ((width - left - 24) * Math.min(span, SPAN)) / SPAN;
  // Every phase takes as long as the first pre-prepare did.
  const [first] = turns;
  const hop = first?.heard === undefined ? 0 : lengthOf(first.heard - first.began);
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.grass} />
      {turns.map((turn, i) => {
        const { view, primary, timeout, began, ended = time, isLate } = turn;
        const hue = isLate === undefined ? "gray" : isLate ? "bad" : "good";
        const box = { x: left, y: 0.54 * row - bar / 2, height: bar, rx: 4 };
        const [filled, limit] = [lengthOf(Math.max(0, ended - began)), lengthOf(timeout)];
        // A later view's bar starts with the new-view message, which carries the pre-prepare.
        const phases = hop === 0 ? [] : PHASES.slice(view === 0 ? 0 : 1);
        return (
          <g key={view} transform={`translate(0 ${8 + i * row})`}>
            <Panel x={8} y={0} width={width - 16} height={row - 8} />
            <At x={0.75 * size + 6} y={0.48 * row}>
              <Building width={size} height={0.5 * size} roof={0.34 * size} hasHorns={false} />
              <Text y={0.25 * size} text={primary} size={1.3 * font} />
              {!isLate && <Crown y={-0.42 * size} size={0.32 * size} />}
            </At>
            <Text x={left} y={0.19 * row} anchor="start" text={`View ${view}`} size={font} />
            <Chip
              x={left + limit + 6}
              y={0.19 * row}
              anchor="end"
              text={`${timeout / SECOND} s timeout`}
              hue="bad"
              size={font}
            />
            <rect {...box} width={limit} style={{ fill: tint("gray") }} />
            <rect {...box} width={filled} style={{ fill: tint(hue, 0.4) }} />
            {phases.map((name, k) => (
              <g key={name}>
                <rect
                  {...box}
                  x={left + k * hop}
                  width={hop}
                  fill="none"
                  strokeWidth={1.5}
                  strokeDasharray={(k + 1) * hop > filled + 1 ? "4 4" : undefined}
                  style={{ stroke: color(hue) }}
                />
                <Text
                  x={left + k * hop + (width > 500 ? 10 : 3)}
                  y={box.y + bar / 2}
                  anchor="start"
                  text={name}
                  size={width > 500 ? 17 : 13}
                  weight={500}
                />
              </g>
            ))}
            <path
              d={`M${left + limit} ${box.y - 6} v${bar + 12}`}
              strokeWidth={3}
              style={{ stroke: color("bad") }}
            />
            {isLate === false && (
              <At x={left + filled + bar + 8} y={box.y + bar - 1} scale={bar / 34}>
                <Truck hue="good" />
              </At>
            )}
            <Text
              x={left}
              y={0.8 * row}
              anchor="start"
              text={verdictOf(turn)}
              hue={hue}
              size={font}
            />
          </g>
        );
      })}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { id, turns } }) =>
    [
      `${id} waits for the request.`,
      ...turns.map(
        (turn) => `View ${turn.view} has a ${turn.timeout / SECOND} s timeout: ${verdictOf(turn)}`,
      ),
    ].join(" "),
  Picture,
} satisfies Drawing<Turns>;
