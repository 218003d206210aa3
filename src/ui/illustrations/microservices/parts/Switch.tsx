import { At, color, EDGE, SURFACE, type Hue } from "../../kit/index.ts";

interface SwitchProps {
  /** The wire runs from the origin to the right. */
  readonly length: number;
  /** How far the lever is raised, in degrees. */
  readonly angle: number;
  readonly hue: Hue;
}

/** Draws a wire with a knife switch in the middle. */
export function Switch({ length, angle, hue }: SwitchProps) {
  const [hinge, lever] = [0.28 * length, 0.44 * length];
  const wire = { strokeWidth: 5, style: { stroke: color(hue) } };
  return (
    <>
      <path d={`M0 0 H${hinge} m${lever} 0 H${length}`} {...wire} />
      <At x={hinge} rotate={-angle}>
        <path d={`M0 0 H${lever}`} {...wire} strokeWidth={9} />
      </At>
      {[hinge, hinge + lever].map((x) => (
        <circle key={x} cx={x} r={7} strokeWidth={3} style={{ fill: SURFACE, stroke: EDGE }} />
      ))}
    </>
  );
}
