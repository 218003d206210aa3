/** The child's version of the valley: houses, a seesaw, trees, and a storm. Each stands on its origin. */
import { At, EDGE, Person, SCENERY, shade, tint, type Hue } from "../../kit/index.ts";

const OUTLINE = { stroke: EDGE, strokeWidth: 1.6 };

export function House({ hue }: { readonly hue: Hue }) {
  return (
    <g {...OUTLINE}>
      <rect x={-30} y={-40} width={60} height={40} style={{ fill: SCENERY.wall }} />
      <path d="M-38 -40 L0 -70 L38 -40 Z" style={{ fill: tint(hue, 0.6) }} />
      <rect x={-20} y={-26} width={15} height={26} style={{ fill: shade(hue) }} />
      <rect x={5} y={-30} width={16} height={15} style={{ fill: SCENERY.sun }} />
    </g>
  );
}

/** `riders` has the friend on each end, or null if that end is empty. */
export function Seesaw({ riders }: { readonly riders: readonly (string | null)[] }) {
  const [left, right] = riders.map((id) => Number(id !== null)) as [number, number];
  return (
    <>
      <path d="M-14 0 L0 -24 L14 0 Z" {...OUTLINE} style={{ fill: SCENERY.metal }} />
      <At y={-24} rotate={15 * (right - left)}>
        {riders.map(
          (id, i) =>
            id !== null && (
              <Person
                key={id}
                id={id}
                x={i === 0 ? -58 : 58}
                y={-27}
                size={52}
                mood={left === right ? "happy" : "sad"}
              />
            ),
        )}
        <rect
          x={-82}
          y={-5}
          width={164}
          height={9}
          rx={4}
          {...OUTLINE}
          style={{ fill: SCENERY.wood }}
        />
      </At>
    </>
  );
}

/** Draws a tree whose crown holds a block of planes that is `2 * half` wide and `height` high. */
export function Tree({ half, height }: { readonly half: number; readonly height: number }) {
  const [top, bulge] = [-height - 22, 0.5 * half + 8];
  return (
    <g {...OUTLINE}>
      <rect x={-5} y={-16} width={10} height={22} style={{ fill: SCENERY.wood }} />
      <path
        d={`M${-half} -16 C${-half - 16} -16 ${-half - 16} ${top} ${-half + 4} ${top} Q0 ${top - bulge} ${half - 4} ${top} C${half + 16} ${top} ${half + 16} -16 ${half} -16 Q${half / 2} -6 0 -13 Q${-half / 2} -6 ${-half} -16 Z`}
        style={{ fill: tint("good", 0.45) }}
      />
    </g>
  );
}

export function Storm() {
  return (
    <g {...OUTLINE}>
      <path d="M-17 -44 l-4 14 M19 -44 l-4 14 M-19 -22 l-3 11 M14 -22 l-3 11" />
      <path d="M-1 -52 L-10 -26 H-1 L-6 -2 L11 -33 H3 L10 -52 Z" style={{ fill: "var(--star)" }} />
      <path
        d="M-18 -50 A11 11 0 1 1 -16 -72 A16 16 0 0 1 16 -72 A11 11 0 1 1 18 -50 Z"
        style={{ fill: tint("gray", 0.6) }}
      />
    </g>
  );
}
