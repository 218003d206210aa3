/** A pale map of the town that the messages cross. It has no outlines, so the arrows stay in front. */
import { SCENERY, SURFACE, useEnvironment } from "../../kit/index.ts";

/** The town's blocks, row by row: houses, a park, or the lake. */
const BLOCKS = ["hhphhhh", "phhhhph", "hhhphlh", "hlhhhhp"];
const STREET = 9;

const HOUSE = "M-9 9 V-1 H-12 L0 -11 L12 -1 H9 V9 H3 V2 H-3 V9 Z";
const TREE = "M0 -13 L7 -3 H4 L10 6 H2 V11 H-2 V6 H-10 L-4 -3 H-7 Z";

/** Draws the map with its top left corner at the origin. A child's town is covered in snow. */
export function TownMap({ width, height }: { readonly width: number; readonly height: number }) {
  const { isForChild } = useEnvironment();
  const [w, h] = [(width - STREET) / BLOCKS[0]!.length, (height - STREET) / BLOCKS.length];
  const scale = Math.min(1, w / 80);
  const ground = (kind: string) =>
    kind === "l"
      ? SCENERY.water
      : isForChild
        ? SCENERY.sky
        : kind === "p"
          ? SCENERY.grass
          : SCENERY.sand;
  return (
    <g>
      <rect
        width={width}
        height={height}
        rx={16}
        style={{ fill: isForChild ? SURFACE : SCENERY.paper }}
      />
      <g opacity={0.36}>
        {BLOCKS.flatMap((row, j) =>
          row.split("").map((kind, i) => (
            <g key={`${i} ${j}`} transform={`translate(${STREET + i * w} ${STREET + j * h})`}>
              <rect
                width={w - STREET}
                height={h - STREET}
                rx={kind === "l" ? 22 * scale : 7}
                style={{ fill: ground(kind) }}
              />
              {kind !== "l" &&
                [0.3, 0.7].map((across, n) => (
                  <path
                    key={n}
                    d={kind === "p" ? TREE : HOUSE}
                    transform={`translate(${across * (w - STREET)} ${((i + j + n) % 2 ? 0.38 : 0.62) * (h - STREET)}) scale(${scale})`}
                    style={{ fill: kind === "p" ? SCENERY.hill : SCENERY.wood }}
                  />
                ))}
            </g>
          )),
        )}
      </g>
    </g>
  );
}
