/** A table with a column for each step. It shows what the cache, the database, and a slow reader hold afterward. */
import type { Step } from "../../../protocols/caching/story.ts";
import { At, Chip, color, SCENERY, Text, tint, type Drawing, type Hue } from "../kit/index.ts";
import type { PictureProps } from "../kit/index.ts";
import { Flies } from "./parts/Flies.tsx";
import { Burst, Dish } from "./parts/Props.tsx";

const VERBS = { Query: "asks", Write: "writes", Delete: "deletes", Set: "sets", Crash: "crashes" };
const HUES = { stale: "bad", refused: "good", dirty: "warning" } as const;
const HEADER = 38;

/** Returns the answer to the table's first query at each step, until it reaches the cache. */
function answersIn(steps: readonly Step[]): (string | undefined)[] {
  const [first] = steps;
  if (first?.kind !== "Query") return [];
  const end = steps.findIndex(({ kind, by }) => kind === "Set" && by === first.by);
  return steps.map((_, i) => (end < 0 || i <= end ? first.menu : undefined));
}

function Picture({ facts: steps, width, height }: PictureProps<readonly Step[]>) {
  const [names, size] = [72, 13];
  const answers = answersIn(steps);
  const rows: [string, Hue][] = [
    ["cache", "green"],
    ["db", "blue"],
  ];
  if (answers.length > 0) rows.push([`${steps[0]!.by}’s\nanswer`, "orange"]);
  const [column, row] = [(width - names - 4) / 4, (height - HEADER - 2) / rows.length];
  const [board, kitchen, hand] = [HEADER + row / 2, HEADER + 1.5 * row, HEADER + 2.5 * row];
  const dish = Math.min(58, 0.9 * row);
  return (
    <>
      {rows.map(([id, hue], i) => (
        <At key={id} y={HEADER + i * row}>
          <rect y={1} width={width} height={row - 2} rx={8} style={{ fill: tint(hue) }} />
          <Text x={names / 2} y={row / 2} text={id} size={size} />
        </At>
      ))}
      {steps.map(({ kind, by, copy, menu, verdict }, i) => {
        const answer = answers[i];
        return (
          <At key={i} x={names + column * (i + 0.5)}>
            <Text y={20} text={`${i + 1}. ${by}\n${VERBS[kind]}`} size={size} />
            {verdict && (
              <rect
                x={3 - column / 2}
                y={HEADER + 2}
                width={column - 6}
                height={row - 4}
                rx={7}
                strokeWidth={2}
                style={{ fill: SCENERY.paper, stroke: color(HUES[verdict]) }}
              />
            )}
            {copy && <Dish y={board} dish={copy} size={dish} />}
            {kind === "Crash" && <Burst y={board} size={0.8 * dish} />}
            {!copy && !verdict && kind !== "Crash" && (
              <Text y={board} text="empty" size={size} weight={500} />
            )}
            {verdict === "stale" && <Flies y={board} size={dish} />}
            {verdict && verdict !== "stale" && (
              <Chip
                y={board + (copy ? row / 2 - 13 : 0)}
                text={verdict}
                hue={HUES[verdict]}
                look="solid"
                size={13}
              />
            )}
            {menu && <Dish y={kitchen} dish={menu} size={dish} />}
            {answer && <Dish y={hand} dish={answer} size={dish} />}
            {answer && answer !== menu && <Flies y={hand} size={dish} />}
          </At>
        );
      })}
    </>
  );
}

export default {
  sizes: [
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
