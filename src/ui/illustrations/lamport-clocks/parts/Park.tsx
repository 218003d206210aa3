/** The park behind a space-time diagram: a lawn, and a trail on which each person's line reaches up to the present. */
import { At, Chip, color, SCENERY, Scenery } from "../../kit/index.ts";
import { hueFor } from "./people.ts";
import { layOutTrails, type TrailProps } from "./trail-layout.ts";

function Trail({
  id,
  start,
  ...props
}: TrailProps & { readonly id: string; readonly start: number }) {
  const { radius, xAt, yOf } = layOutTrails(props);
  const [half, end] = [radius + 5, props.width - 24];
  const now = Math.min(end, xAt(props.time));
  return (
    <g transform={`translate(0 ${yOf(id)})`}>
      <path
        d={`M${start} ${-half} H${end} l18 ${half} l-18 ${half} H${start}`}
        strokeWidth={2.5}
        style={{ fill: SCENERY.wall, stroke: SCENERY.wood }}
      />
      <path
        d={`M${start} 0 H${Math.max(start, now)}`}
        strokeWidth={3}
        opacity={0.5}
        style={{ stroke: color(hueFor(id)) }}
      />
    </g>
  );
}

const PUFFS = 9;
const FOG = `light-dark(${SCENERY.paper}, ${SCENERY.metal})`;

/** Draws a bank of fog between neighboring trails, so that hidden messages don't look like missing ones. */
export function Fog(props: TrailProps) {
  const { people, left, radius, yOf, isLarge } = layOutTrails(props);
  const step = (props.width - left - 8) / PUFFS;
  return people.slice(1).map(({ id }, row) => (
    <At key={id} x={left} y={(yOf(people[row]!.id) + yOf(id)) / 2}>
      {Array.from({ length: PUFFS }, (_, i) => (
        <ellipse
          key={i}
          cx={(i + 0.5) * step}
          rx={0.65 * step}
          ry={(i % 2 === 0 ? 1.2 : 1.5) * radius}
          style={{ fill: FOG }}
        />
      ))}
      {row === 0 && (
        <Chip x={(PUFFS * step) / 2} text="Any messages are hidden" size={isLarge ? 17 : 13} />
      )}
    </At>
  ));
}

export function Park(props: TrailProps) {
  const { width, height } = props;
  const { people, ground, isLarge } = layOutTrails(props);
  // The trails begin after the counters, which would otherwise look like everyone's first event.
  const start = isLarge ? 152 : 90;
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.grass} />
      <rect y={ground} width={width} height={height - ground} style={{ fill: SCENERY.paper }} />
      <Scenery width={start} height={ground} fill={SCENERY.wall} />
      {people.map(({ id }) => (
        <Trail key={id} id={id} start={start} {...props} />
      ))}
    </>
  );
}
