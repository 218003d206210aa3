/** The park behind a space-time diagram: a lawn, and a trail on which each person's line reaches up to the present. */
import { color, SCENERY, Scenery } from "../../kit/index.ts";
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
