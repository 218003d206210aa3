import { color, EDGE, SCENERY, SURFACE, Text } from "../../kit/index.ts";

/** Draws a mask and a sack of loot over a person who is 80 units tall and centered on the origin. */
export function Robber({ hasSack }: { readonly hasSack: boolean }) {
  return (
    <>
      <path
        d="M-21 -24 H21 l8 -4 l-3 10 l3 8 l-8 -3 Q12 -4 0 -11 Q-12 -4 -21 -12 Z M-12 -16 a4.8 4.8 0 1 0 0 -0.1 Z M2.4 -16 a4.8 4.8 0 1 0 0 -0.1 Z"
        fillRule="evenodd"
        style={{ fill: `light-dark(${color("ink")}, ${SURFACE})` }}
      />
      {hasSack && (
        <>
          <path
            d="M54 14 l-7 -8 h26 l-7 8 C90 28 88 47 60 47 C32 47 30 28 54 14 h12"
            strokeWidth={2}
            style={{ fill: SCENERY.sun, stroke: EDGE }}
          />
          <Text x={60} y={32} text="$" size={22} weight={800} />
        </>
      )}
    </>
  );
}
