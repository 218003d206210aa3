/** The learner's character in the final challenge, and the sack for the coins that an audit misses. */
import { At, color, EDGE, Person, SCENERY, shade, Text, type Mood } from "../../kit/index.ts";

/** Draws a person in a top hat, 62 units tall without it. */
export function Embezzler({ mood }: { readonly mood: Mood }) {
  return (
    <>
      <Person look={0} size={62} shirt="gray" mood={mood} />
      <g transform="translate(0 -22) rotate(-9)" strokeWidth={1.6} style={{ stroke: EDGE }}>
        <path
          d="M-14 0 L-16 -19 H16 L14 0 Z M-23 0 H23 V4 H-23 Z"
          style={{ fill: shade("indigo") }}
        />
        <path d="M-14 0 V-5 H14 V0 Z" style={{ fill: SCENERY.sun }} />
      </g>
    </>
  );
}

/** Draws a sack that stands on its origin and swells with its coins. */
export function Sack({ coins, scale }: { readonly coins: number; readonly scale: number }) {
  const swell = scale * Math.min(1.3, 0.7 + 0.03 * coins);
  return (
    <>
      <At scale={swell}>
        {coins > 0 &&
          [-9, 9, 0].map((cx) => (
            <circle
              key={cx}
              cx={cx}
              cy={cx === 0 ? -60 : -55}
              r={8}
              strokeWidth={2}
              style={{ fill: SCENERY.sun, stroke: color("warning") }}
            />
          ))}
        <path
          d="M-18 -54 H18 L10 -43 Q44 -14 22 0 H-22 Q-44 -14 -10 -43 Z M-10 -43 H10"
          strokeWidth={2}
          style={{ fill: SCENERY.sand, stroke: EDGE }}
        />
      </At>
      <Text y={-19 * swell} text={String(coins)} size={Math.max(13, 22 * swell)} weight={800} />
    </>
  );
}
