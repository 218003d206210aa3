/** A game in which the learner orders two agents' edits of one menu, first without a version check and then with one. */
import { useState } from "react";
import type { Dish } from "../../../protocols/agents/menu.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  EDGE,
  Emblem,
  ExampleTag,
  SCENERY,
  Scenery,
  Text,
} from "../kit/index.ts";
import type { Drawing, Hue, PictureProps } from "../kit/index.ts";
import { AGENT_HUES, Robot } from "./parts/Agent.tsx";
import { copy, save, START, type Desk, type Sheet } from "./parts/editing.ts";

/** Each agent translates the dish at its own index. */
const AGENTS = [
  { id: "a1", name: "Ace" },
  { id: "b1", name: "Bolt" },
];
/** The second round starts just before the conflict, with both agents holding a copy of the first version. */
const CHECKED = AGENTS.reduce<Desk>((desk, { id }) => copy(desk, id), {
  ...START,
  checksVersions: true,
});

function verdictOf({ board, checksVersions, erased, rejected }: Desk): { text: string; hue: Hue } {
  const isComplete = board.authors.length === AGENTS.length;
  if (erased) return { text: `Lost update! A stale copy erased ${erased}’s work.`, hue: "bad" };
  if (rejected)
    return {
      text: `Rejected! ${rejected}’s copy was older than v${board.version}.`,
      hue: "warning",
    };
  if (checksVersions)
    return isComplete
      ? { text: "The version check saved both translations.", hue: "good" }
      : { text: "Round 2: Get both dishes translated.", hue: "ink" };
  return isComplete
    ? { text: "Taking turns is safe. What if they overlap?", hue: "warning" }
    : { text: "Round 1: Make one agent erase the other’s work.", hue: "ink" };
}

interface PageProps {
  readonly sheet: Sheet;
  readonly dishes: readonly Dish[];
  readonly title: string;
  readonly font: number;
  readonly erased?: string | undefined;
  readonly isShared?: boolean;
}

/** Draws a menu, centered on the origin. */
function Page({ sheet, dishes, title, font, erased, isShared }: PageProps) {
  const [right, low] = [6.2 * font, 3 * font];
  return (
    <>
      <rect
        x={-right}
        y={-low}
        width={2 * right}
        height={2 * low}
        rx={6}
        strokeWidth={isShared ? 7 : 1.5}
        style={{ fill: SCENERY.paper, stroke: isShared ? SCENERY.wood : EDGE }}
      />
      <Text y={-1.9 * font} text={title} hue="gray" size={font} />
      {dishes.map(({ emblem, spanish, right: english }, i) => {
        const { id } = AGENTS[i]!;
        return (
          <At key={id} x={2.2 * font - right} y={(1.9 * i - 0.1) * font}>
            <Emblem name={emblem} x={-font} size={1.5 * font} />
            {sheet.authors.includes(id) ? (
              <Chip anchor="start" text={english} hue={AGENT_HUES[id]} size={font} />
            ) : (
              <Text
                x={4}
                anchor="start"
                text={spanish}
                hue={erased === id ? "bad" : undefined}
                size={font}
                weight={erased === id ? 680 : 500}
              />
            )}
          </At>
        );
      })}
    </>
  );
}

function Picture({ facts: dishes, width, height }: PictureProps<readonly Dish[]>) {
  const [desk, setDesk] = useState(START);
  const { board, copies, checksVersions, erased, rejected } = desk;
  const isComplete = board.authors.length === AGENTS.length;
  const isWide = width > 500;
  const [font, boardY, deskY] = isWide ? [18, 130, 308] : [13, 84, 226];
  const numbered = (title: string, { version }: Sheet) =>
    checksVersions ? `${title}: v${version}` : title;
  const moves = erased
    ? [{ label: "Check versions", next: CHECKED, x: 0.5 }]
    : isComplete
      ? [{ label: "Start over", next: START, x: 0.5 }]
      : AGENTS.map(({ id, name }, i) => ({
          label: `${name} ${copies[id] ? "saves" : "copies"}`,
          next: copies[id] ? save(desk, id) : copy(desk, id),
          x: 0.25 + 0.5 * i,
        }));
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <g aria-live="polite">
        <Chip x={width / 2} y={1.4 * font} {...verdictOf(desk)} look="solid" size={font + 1} />
      </g>
      <ExampleTag x={width - 6} y={4.4 * font} anchor="end" size={13} />
      <At x={width / 2} y={boardY}>
        <Page
          {...{ dishes, erased }}
          sheet={board}
          title={numbered("Shared menu", board)}
          font={isWide ? 22 : 13}
          isShared
        />
      </At>
      {AGENTS.map(({ id }, i) => {
        const [x, side] = [width * (0.25 + 0.5 * i), 2 * i - 1];
        const sheet = copies[id];
        const face =
          erased === id
            ? "glum"
            : rejected === id
              ? "puzzled"
              : sheet
                ? "busy"
                : board.authors.includes(id)
                  ? "proud"
                  : "idle";
        return (
          <g key={id}>
            <At x={width / 2 + side * 0.39 * width} y={deskY - (isWide ? 116 : 76)}>
              <At scale={isWide ? 1.25 : 0.72}>
                <Robot hue={AGENT_HUES[id]!} face={face} />
              </At>
              <Chip
                y={isWide ? 38 : 22}
                text={id}
                hue={AGENT_HUES[id]}
                look="solid"
                size={isWide ? 15 : 13}
              />
              {isWide && erased === id && (
                <Bubble y={-54} text="Hey! My dish!" hue="bad" size={16} />
              )}
            </At>
            {(sheet || rejected === id) && (
              <Arrow
                from={[x - side * 2 * font, deskY - 3.3 * font]}
                to={[width / 2 + side * 3 * font, boardY + 4.2 * font]}
                hue={AGENT_HUES[id]}
                width={4}
                isDashed
                isLost={rejected === id}
              />
            )}
            <At x={x} y={deskY}>
              {sheet ? (
                <Page {...{ sheet, dishes, font }} title={numbered(`${id}’s copy`, sheet)} />
              ) : (
                <Chip text={`\n${id} has no copy\n`} look="open" width={12.4 * font} size={font} />
              )}
            </At>
          </g>
        );
      })}
      {moves.map(({ label, next, x }, i) => (
        <At key={i} x={x * width} y={height - (isWide ? 42 : 30)}>
          <Button
            label={label}
            width={11 * font}
            height={isWide ? 52 : 44}
            onPress={() => setDesk(next)}
          >
            <Text text={label} size={font + 2} />
          </Button>
        </At>
      ))}
      <Cheer when={checksVersions && isComplete} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example. Ace and Bolt each copy a shared menu, translate one dish, and save the whole copy.",
  Picture,
} satisfies Drawing<readonly Dish[]>;
