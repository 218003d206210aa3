/** The park behind a space-time diagram: a lawn, and a trail on which each person's footprints reach up to the present. */
import { color, Emblem, SCENERY, Scenery } from "../../kit/index.ts";
import { hueFor } from "./people.ts";
import { layOutTrails, type TrailProps } from "./trail-layout.ts";

function Trail({
  id,
  start,
  ...props
}: TrailProps & { readonly id: string; readonly start: number }) {
  const { radius, xAt, yOf } = layOutTrails(props);
  const [half, stride, end] = [radius + 5, 0.8 * radius, props.width - 24];
  const now = Math.min(end, xAt(props.time));
  const footprints = Array.from(
    { length: Math.floor((now - start) / stride) },
    (_, i) => `M${start + (i + 0.6) * stride} ${((i % 2) - 0.5) * 0.6 * stride} h${0.35 * stride}`,
  );
  return (
    <g transform={`translate(0 ${yOf(id)})`}>
      <path
        d={`M${start} ${-half} H${end} l18 ${half} l-18 ${half} H${start}`}
        strokeWidth={2.5}
        style={{ fill: SCENERY.wall, stroke: SCENERY.wood }}
      />
      <path
        d={footprints.join(" ")}
        strokeWidth={0.3 * stride}
        opacity={0.35}
        style={{ stroke: color(hueFor(id)) }}
      />
      <Emblem name="deciduous-tree" x={end} y={-half - 0.6 * radius} size={1.6 * radius} />
    </g>
  );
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
