/** The final challenge's plan: the week's payments, and a cut that the learner drags between them. */
import type { Town } from "../../../../protocols/global-snapshot/town.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  color,
  Emblem,
  FAINT,
  Handle,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type PictureProps,
  type Point,
} from "../../kit/index.ts";
import { Bank } from "./Bank.tsx";
import { Coin } from "./Pipe.tsx";

/** Bank A is in the middle, so that no arrow crosses a third bank's timeline. */
const ROWS = ["q", "p", "r"];
/** The ends of the timelines, in simulated µs. */
const [START, END] = [550_000, 2_000_000];

/** Puts the banks of a round's result in the same order as in the plan. */
export function inPlannedOrder(facts: Town): Town {
  const { banks, diagram, audit } = facts;
  const reorder = <T,>(items: readonly T[]) =>
    ROWS.flatMap((id) => items.filter((_, i) => banks[i]!.id === id));
  return {
    ...facts,
    banks: reorder(banks),
    diagram: { ...diagram, processes: reorder(diagram.processes) },
    audit: { ...audit, balances: reorder(audit.balances) },
  };
}

export function Planner({ facts: { week, audit }, width, height }: PictureProps<Town>) {
  const { dialFor } = useEnvironment();
  if (!week) return null;
  const [left, band, size, scale] = width > 500 ? [130, 42, 19, 0.78] : [74, 30, 13, 0.46];
  const xOf = (at: number) => left + ((width - left - 16) * (at - START)) / (END - START);
  const yOf = (id: string) => band + ((height - band) * (ROWS.indexOf(id) + 0.5)) / ROWS.length;
  const dials = ROWS.map((id) => dialFor(`photo ${id}`));
  const firstMarker = Math.min(...dials.map((dial) => dial?.value ?? Infinity)) + week.delay;
  const cut = Number.isFinite(firstMarker)
    ? ROWS.map((id, i): Point => [xOf(dials[i]?.value ?? firstMarker), yOf(id)])
    : [];
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.paper }} />
      {cut.length > 0 && (
        <path
          d={`M-4 0 H${cut[0]![0]} L${cut.join(" ")} V${height + 4} H-4 Z`}
          strokeWidth={4}
          style={{ fill: tint("purple", 0.22), stroke: color("purple") }}
        />
      )}
      <rect width={width} height={band} style={{ fill: SCENERY.sky }} />
      <Text
        x={width / 2}
        y={band / 2}
        text={
          cut.length > 0 ? "One cut must work on all three days" : "No bank starts the snapshot"
        }
        size={size + 1}
      />
      {ROWS.map((id) => (
        <At key={id} x={left / 2} y={yOf(id)}>
          <path
            d={`M${left / 2} 0 h${width - left - 12} m-8 -6 l8 6 l-8 6`}
            strokeWidth={3}
            style={{ fill: "none", stroke: FAINT }}
          />
          <Bank id={id} balance={audit.money / ROWS.length} scale={scale} />
        </At>
      ))}
      {week.payments.map(({ day, from, to, at }) => {
        const start: Point = [xOf(at), yOf(from)];
        const end: Point = [xOf(at + week.delay), yOf(to)];
        const [x, y] = along(start, end, 0.5);
        return (
          <g key={at}>
            <Arrow from={start} to={end} hue="warning" width={4} />
            <Chip x={x} y={y} text={day} hue="warning" size={size - (size > 13 ? 3 : 0)} />
            <At x={start[0]} y={start[1]}>
              <Coin text={size > 13 ? "10" : ""} radius={size > 13 ? 14 : 5} />
            </At>
          </g>
        );
      })}
      {cut.map(([x, y], i) => (
        <g key={i}>
          <Emblem name="camera" x={x} y={dials[i] ? y - size - 12 : y - 4} size={2 * size} />
          <Chip
            x={Math.min(x, width - 44)}
            y={y + size + 12}
            text={dials[i] ? `photo ${dials[i].value / 1e6} s` : "on marker"}
            hue="purple"
            size={13}
          />
          <Handle setting={`photo ${ROWS[i]}`} at={(at) => [xOf(at), y]} isBare />
        </g>
      ))}
    </>
  );
}
