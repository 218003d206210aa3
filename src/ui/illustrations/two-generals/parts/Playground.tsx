/** The child's version of the valley: two houses and a seesaw. Each stands on its origin. */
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
