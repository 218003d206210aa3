/** The learner switches the generals' decisions, and finds that both ways to keep them together are flawed. */
import { useState } from "react";
import { Pressable } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  Arrow,
  At,
  Chip,
  Emblem,
  ExampleTag,
  Head,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Tent } from "./parts/Armies.tsx";
import {
  attackersOn,
  deadEndOf,
  loneNightOf,
  PLANNED,
  VIEWS,
  type Rules,
} from "./parts/rulebook.ts";
import { ViewBox } from "./parts/ViewBox.tsx";

const NIGHTS = [
  ["Night 1", "all arrive"],
  ["Night 2", "ack 2 lost"],
  ["Night 3", "ack 1 lost"],
  ["Night 4", "plan lost"],
  ["No plan", "silence"],
] as const;

const GENERALS = [
  { id: "g1", name: "Alice", hue: "cyan" },
  { id: "g2", name: "Bob", hue: "indigo" },
] as const;

/** The generals start with the lesson's rule, which is to attack only after the last ack that they expect. */
const START: Rules = VIEWS.map(({ from }) => from === 0);
const DEAD_ENDS = { timid: "No one ever wins!", reckless: "Bob attacks with no plan!" };

/** How many messages are sent on each night, and how many of them arrive. */
const TRAFFIC = [
  [3, 3],
  [3, 2],
  [2, 1],
  [1, 0],
  [0, 0],
] as const;

/** `rows` has the tops of the generals' rows, and `row` is the height of each. */
const WIDE = { left: 84, size: 50, font: 19, fate: 81, rows: [95, 248], row: 86 };
const NARROW = { left: 42, size: 32, font: 13, fate: 66, rows: [85, 186], row: 62 };

function outcomeOf(night: number, rules: Rules) {
  const attackers = attackersOn(night, rules).length;
  if (attackers === 2) return { emblem: "trophy", text: "Victory", isBad: false };
  if (attackers === 1) return { emblem: "skull", text: "Alone!", isBad: true };
  return night === 0
    ? { emblem: "rooster", text: "Chicken!", isBad: true }
    : { emblem: "zzz", text: "Safe", isBad: false };
}

/** Names what goes wrong with these rules, and counts the dead ends that the learner has found. */
function verdictOn(rules: Rules, found: number): string {
  const end = deadEndOf(rules);
  if (end) return `${DEAD_ENDS[end]} ${found === 1 ? "Try the other way." : "Both ways fail."}`;
  const night = loneNightOf(rules)!;
  return `${GENERALS[attackersOn(night, rules)[0]!]!.name} is alone on night ${night + 1}.`;
}

interface MessagesProps {
  readonly night: number;
  readonly width: number;
  readonly ends: readonly number[];
}

/** Draws one night's messages between the generals' rows, centered on the origin. */
function Messages({ night, width, ends }: MessagesProps) {
  const [sent, arrived] = TRAFFIC[night]!;
  const xOf = (number: number) => width * (number / 3 - 0.5);
  return Array.from({ length: sent }, (_, number) => (
    <Arrow
      key={number}
      from={[xOf(number), ends[number % 2]!]}
      to={[xOf(number + 1), ends[1 - (number % 2)]!]}
      gap={2}
      hue={number === 0 ? "orange" : "blue"}
      progress={number < arrived ? 1 : 0.6}
      isLost={number >= arrived}
    />
  ));
}

interface BoxProps {
  readonly view: Readonly<Record<"side" | "from" | "to", number>> & { readonly text: string };
  readonly attacks: boolean;
  readonly column: number;
  readonly layout: typeof WIDE;
}

/** Draws one decision across the nights that it covers. The origin is the left edge of night 1. */
function Box({ view: { side, from, to, text }, attacks, column, layout }: BoxProps) {
  const { size, font, rows, row } = layout;
  const width = (to - from) * column - (layout === WIDE ? 8 : 2);
  return (
    <At x={(column * (from + to)) / 2} y={rows[side]! + row / 2}>
      <ViewBox
        width={width}
        height={row}
        hue={from < PLANNED ? GENERALS[side]!.hue : "gray"}
        isLit={attacks}
      />
      <Text y={-0.33 * row} text={text} size={font} />
      {attacks ? (
        <Emblem name="crossed-swords" y={0.15 * row} size={size} />
      ) : (
        <At y={0.15 * row + size / 2} scale={size / 54}>
          <Tent hue={GENERALS[side]!.hue} />
        </At>
      )}
    </At>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [rules, setRules] = useState(START);
  const [found, setFound] = useState<readonly string[]>([]);
  const layout = width > 500 ? WIDE : NARROW;
  const { left, size, font, rows, row } = layout;
  const column = (width - left - 6) / NIGHTS.length;
  const xOf = (night: number) => left + night * column;
  const ways = Object.keys(DEAD_ENDS).length;
  const isSolved = found.length === ways;
  const isStranded = (side: number) =>
    NIGHTS.some((_, night) => {
      const attackers = attackersOn(night, rules);
      return attackers.length === 1 && attackers[0] === side;
    });
  const toggle = (i: number): void => {
    const next = rules.with(i, !rules[i]);
    const end = deadEndOf(next);
    setRules(next);
    if (end && !found.includes(end)) setFound([...found, end]);
  };
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.night} />
      <Scenery y={0.76 * height} width={width} height={height} fill={SCENERY.grass} />
      <ExampleTag x={8} y={18} anchor="start" size={13} />
      <g aria-live="polite">
        <Chip
          x={width - 6}
          y={font + 4}
          anchor="end"
          text={verdictOn(rules, found.length)}
          hue={deadEndOf(rules) ? "blue" : "warning"}
          look="solid"
          size={font}
        />
      </g>
      <Text
        x={left / 2 + 1}
        y={0.88 * height}
        text={`${found.length} of ${ways}\nways`}
        size={font}
      />
      {NIGHTS.map(([name, fate], night) => {
        const { emblem, text, isBad } = outcomeOf(night, rules);
        return (
          <At key={name} x={xOf(night + 0.5)}>
            {isBad && (
              <rect
                x={-column / 2}
                y={0.1 * height}
                width={column}
                height={0.89 * height}
                rx={10}
                style={{ fill: tint("bad", 0.3) }}
              />
            )}
            <Text y={0.13 * height} text={name} size={font} />
            <Text
              y={layout.fate}
              text={fate}
              max={layout === WIDE ? column : 44}
              size={Math.max(13, font - 3)}
              weight={500}
            />
            <Messages night={night} width={0.72 * column} ends={[rows[0]! + row, rows[1]!]} />
            <Emblem name={emblem} y={0.84 * height} size={size} />
            <Text y={0.945 * height} text={text} size={font} />
          </At>
        );
      })}
      {GENERALS.map(({ id }, side) => (
        <At key={id} x={left / 2 - 1} y={rows[side]! + row / 2}>
          <Head id={id} mood={isStranded(side) ? "sad" : "neutral"} y={-font} size={0.9 * size} />
          <Text y={1.8 * font} text={id} size={font} />
        </At>
      ))}
      <At x={left}>
        {VIEWS.map((view, i) => (
          <Pressable
            key={i}
            label={`${GENERALS[view.side].name}, ${view.text}: ${rules[i] ? "attacks" : "stays in camp"}`}
            onPress={() => toggle(i)}
          >
            <Box {...{ view, column, layout }} attacks={rules[i]!} />
          </Pressable>
        ))}
        <Box
          view={{ side: 0, from: PLANNED, to: PLANNED + 1, text: "no plan" }}
          attacks={false}
          {...{ column, layout }}
        />
      </At>
      <Cheer when={isSolved} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "In this example, you pick the rules. Each button switches one general between attacking and staying in camp, on all the nights that look alike to them.",
  Picture,
} satisfies Drawing<null>;
