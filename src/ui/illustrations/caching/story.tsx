/** A table with a column for each step. It shows what the cache and the database hold afterward. */
import type { Step } from "../../../protocols/caching/story.ts";
import { At, Chip, color, SCENERY, Text, tint, type Drawing } from "../kit/index.ts";
import type { PictureProps } from "../kit/index.ts";
import { Burst, Dish } from "./parts/Props.tsx";

const VERBS = { Query: "asks", Write: "writes", Delete: "deletes", Set: "sets", Crash: "crashes" };
const HUES = { stale: "bad", refused: "good", dirty: "warning" } as const;
const HEADER = 38;

function Picture({ facts: steps, width, height }: PictureProps<readonly Step[]>) {
  const [names, size] = width > 500 ? [110, 16] : [72, 13];
  const [column, row] = [(width - names - 4) / 4, (height - HEADER - 2) / 2];
  const [board, kitchen] = [HEADER + row / 2, HEADER + 1.5 * row];
  const dish = Math.min(58, 0.85 * row);
  return (
    <>
      {(["cache", "db"] as const).map((id, i) => (
        <At key={id} y={HEADER + i * row}>
          <rect
            y={1}
            width={width}
            height={row - 2}
            rx={8}
            style={{ fill: tint(i ? "blue" : "green") }}
          />
          <Text x={names / 2} y={row / 2} text={id} size={size} />
        </At>
      ))}
      {steps.map(({ kind, by, copy, menu, verdict }, i) => {
        const isAtDatabase = kind === "Query" || (kind === "Write" && verdict !== "dirty");
        return (
          <At key={i} x={names + column * (i + 0.5)}>
            <Text y={20} text={`${i + 1}. ${by}\n${VERBS[kind]}`} size={Math.min(14, size)} />
            <rect
              x={3 - column / 2}
              y={HEADER + (isAtDatabase ? row : 0) + 3}
              width={column - 6}
              height={row - 6}
              rx={7}
              strokeWidth={2}
              style={{ fill: SCENERY.paper, stroke: color(verdict ? HUES[verdict] : "gray") }}
            />
            {copy && <Dish y={board} dish={copy} size={dish} />}
            {kind === "Crash" && <Burst y={board} size={0.8 * dish} />}
            {!copy && !verdict && kind !== "Crash" && (
              <Text y={board} text="empty" size={size} weight={500} />
            )}
            {verdict && (
              <Chip
                x={copy && width > 500 ? 44 : 0}
                y={board + (copy ? (width > 500 ? 19 - row / 2 : row / 2 - 13) : 0)}
                text={verdict}
                hue={HUES[verdict]}
                look="solid"
                size={13}
              />
            )}
            {menu && <Dish y={kitchen} dish={menu} size={dish} />}
          </At>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
    [360, 140],
  ],
  describe: ({ facts }) =>
    facts
      .map(
        ({ by, kind, copy, menu }) =>
          `${by} ${VERBS[kind]}: cache has ${copy ?? "nothing"}, and db has ${menu}.`,
      )
      .join(" ") || "Nothing yet.",
  Picture,
} satisfies Drawing<readonly Step[]>;
