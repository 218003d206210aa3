/** A strip of rounds, with a megaphone that the learner drags to the round in which everyone tells more peers. */
import {
  color,
  Emblem,
  FAINT,
  Handle,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";

export const BOOST = "set boost";

const [PITCH, ICON] = [62, 44];

/** Draws the strip centered on the origin, and nothing unless the learner can choose the round. */
export function Boost({ round }: { readonly round: number }) {
  const dial = useEnvironment().dialFor(BOOST);
  if (!dial) return null;
  const { value, stops } = dial;
  const xOf = (stop: number) => (stop - (stops.length - 1) / 2) * PITCH;
  const width = stops.length * PITCH + 16;
  return (
    <g>
      <rect
        x={-width / 2}
        y={-20}
        width={width}
        height={58}
        rx={10}
        style={{ fill: SURFACE, stroke: FAINT }}
      />
      {stops.map((stop) => (
        <g key={stop}>
          {stop > 0 && (
            <rect
              x={xOf(stop) - PITCH / 2 + 2}
              y={-13}
              width={PITCH - 4}
              height={26}
              rx={6}
              style={{ fill: tint("good", stop <= round ? 0.5 : 0.08), stroke: color("good") }}
            />
          )}
          <Text x={xOf(stop)} y={26} text={stop === 0 ? "None" : `Round ${stop}`} size={13} />
        </g>
      ))}
      <Emblem name="megaphone" x={xOf(value)} y={-18 - ICON / 2} size={ICON} />
      <Handle setting={BOOST} at={(stop) => [xOf(stop), 0]} isBare />
    </g>
  );
}
