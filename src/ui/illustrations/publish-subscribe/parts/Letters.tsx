import { At, EDGE, hueOf, Text, tint } from "../../kit/index.ts";

/** Draws a row of envelopes that is centered on the origin. */
export function Letters({
  names,
  pitch,
}: {
  readonly names: readonly string[];
  readonly pitch: number;
}) {
  const [half, top] = [pitch / 2 - 2, pitch > 50 ? -26 : -19];
  return names.map((name, i) => (
    <At key={name} x={pitch * (i - (names.length - 1) / 2)}>
      <path
        d={`M${-half} ${top} H${half} V${-top} H${-half} Z M${half} ${top} L0 -4 L${-half} ${top}`}
        strokeWidth={1.6}
        style={{ fill: tint(hueOf(name), 0.35), stroke: EDGE }}
      />
      <Text y={-0.45 * top} text={name} size={pitch > 50 ? 18 : 13} weight={800} />
    </At>
  ));
}
