/** Three ways to catch up, each with the addresses that n2 ends up with. */
import type { Remedy } from "../../../protocols/anti-entropy/shop.ts";
import { At, Mark, Panel, SCENERY, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import { House } from "./parts/Street.tsx";

function Picture({ facts, width, height }: PictureProps<readonly Remedy[]>) {
  const isWide = width > 500;
  const pitch = (height - 8) / facts.length;
  const [big, small] = isWide ? [22, 16] : [15, 13];
  return (
    <>
      <rect width={width} height={height} rx={14} style={{ fill: SCENERY.wall }} />
      {facts.map(({ name, method, rows }, i) => (
        <At key={name} y={8 + i * pitch}>
          <Panel
            x={8}
            y={0}
            width={width - 16}
            height={pitch - 8}
            hue={rows.every(({ isFixed }) => isFixed) ? "good" : undefined}
          />
          <Text x={18} y={0.22 * pitch} anchor="start" text={name} size={big} />
          <Text
            x={18}
            y={0.58 * pitch}
            anchor="start"
            text={method}
            size={small}
            weight={500}
            max={0.31 * width}
          />
          {rows.map((row, side) => {
            const city = row.isFixed ? "Oslo" : row.old;
            return (
              <At key={row.name} x={width * (0.51 + 0.3 * side)}>
                <At y={0.56 * pitch} scale={pitch / 160}>
                  <House city={city} />
                  <Mark kind={row.isFixed ? "check" : "cross"} x={48} y={-56} size={30} />
                </At>
                <Text y={0.66 * pitch} text={`${row.name}: ${city}`} size={small} />
                <Text
                  y={0.81 * pitch}
                  text={row.why}
                  size={small}
                  weight={500}
                  hue={row.isFixed ? "good" : "bad"}
                />
              </At>
            );
          })}
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts
      .map(
        ({ name, rows }) =>
          `${name} fixes ${rows.filter(({ isFixed }) => isFixed).length} of ${rows.length} rows.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<readonly Remedy[]>;
