/** The second half of the proof, as graphs. A circle is a state, colored by the decisions that it can still reach. */
import type { States } from "../../../protocols/consensus-impossibility/valence.ts";
import {
  Arrow,
  Chip,
  Panel,
  SCENERY,
  Text,
  type Drawing,
  type Hue,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { hueFor, nameOf, Token } from "./parts/Places.tsx";

/** Positions are fractions of the picture. */
interface State {
  readonly at: Point;
  readonly value: 0 | 1 | "both" | null;
  readonly note?: string;
  readonly isNoteAbove?: boolean;
}

interface Graph {
  readonly states: readonly State[];
  readonly steps: readonly (readonly [
    from: number,
    to: number,
    label?: string | undefined,
    hue?: Hue,
  ])[];
  readonly verdict: string;
}

/** Returns the ladder on which one text arrives later and later. */
function pivot([first, , last]: readonly string[]): Graph {
  const columns = [0.14, 0.5, 0.86];
  return {
    states: [
      ...columns.map((x): State => ({ at: [x, 0.2], value: x < 0.8 ? "both" : null })),
      ...columns.map((x): State => ({
        at: [x, 0.66],
        value: x < 0.8 ? 1 : 0,
        note: nameOf(x < 0.8 ? 1 : 0),
      })),
    ],
    steps: [
      [0, 1, "any\ntext"],
      [1, 2, `${last}’s\ntext`, "blue"],
      ...columns.map((_, i) => [i, i + 3, `${first}’s text`, "orange"] as const),
    ],
    verdict: `At the flip, ${last}’s text overtakes ${first}’s.`,
  };
}

/** Returns two orders of the same texts, which would have to decide differently but end up looking the same. */
function diamond(labels: readonly [string, string, string, string], verdict: string): Graph {
  return {
    states: [
      { at: [0.5, 0.15], value: "both", note: "Bivalent", isNoteAbove: true },
      { at: [0.12, 0.46], value: 1, note: "Cabin?" },
      { at: [0.88, 0.46], value: 0, note: "Bridge?" },
      { at: [0.5, 0.75], value: null, note: "One result" },
    ],
    steps: [
      [0, 1, labels[0], "orange"],
      [0, 2, labels[1], "blue"],
      [1, 3, labels[2]],
      [2, 3, labels[3]],
    ],
    verdict,
  };
}

/** Returns the run's rounds as a path between the exits that it could have taken. */
function endless(rounds: States["rounds"]): Graph {
  const states: State[] = rounds.map(({ reachable }, i) => ({
    at: [0.14 + 0.26 * i, 0.45],
    value: reachable.length > 1 ? "both" : (reachable[0] ?? null),
  }));
  states.push({ at: [0.14 + 0.26 * rounds.length, 0.45], value: null, note: "and so on" });
  const steps: Graph["steps"][number][] = [];
  rounds.forEach(({ round, reachable }, i) => {
    steps.push([i, i + 1, undefined, "ink"]);
    for (const value of reachable) {
      const note = value === 1 ? `Round ${round}\n${nameOf(value)}?` : `${nameOf(value)}?`;
      steps.push([i, states.length, undefined, hueFor(value)]);
      states.push({
        at: [0.14 + 0.26 * i, value === 1 ? 0.21 : 0.69],
        value,
        note,
        isNoteAbove: value === 1,
      });
    }
  });
  return { states, steps, verdict: "The scheduler steers past every exit." };
}

function graphOf({ step, ids, rounds }: States): Graph {
  const [first, second, last] = ids;
  if (step === "pivot") return pivot(ids);
  if (step === "endless") return endless(rounds);
  const [one, other, silence] = [
    `${first} to ${second}`,
    `${last} to ${first}`,
    `${second}’s phone\ndies`,
  ];
  return step === "swap"
    ? diamond(
        [`${one}\nfirst`, `${other}\nfirst`, `then\n${other}`, `then\n${one}`],
        "Impossible: every phone ends up the same.",
      )
    : diamond(
        [`${first}’s, then\n${last}’s`, `${last}’s, then\n${first}’s`, silence, silence],
        "Impossible: the others see no difference.",
      );
}

function Picture({ facts, width, height }: PictureProps<States>) {
  const { states, steps, verdict } = graphOf(facts);
  const [size, font] = width > 500 ? [66, 16] : [40, 13];
  const place = ({ at: [x, y] }: State): Point => [x * width, y * height];
  const isAbsurd = facts.step === "swap" || facts.step === "fork";
  return (
    <g>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      {facts.step === "pivot" && (
        <Panel
          x={0.36 * width}
          y={0.06 * height}
          width={0.63 * width}
          height={0.78 * height}
          hue="warning"
        />
      )}
      {steps.map(([from, to, label, hue = "gray"], i) => (
        <Arrow
          key={i}
          from={place(states[from]!)}
          to={place(states[to]!)}
          gap={size / 2 + 3}
          width={hue === "ink" ? 5 : 3}
          isDashed={facts.step === "endless" && hue !== "ink"}
          hue={hue}
          label={label}
        />
      ))}
      {states.map((state, i) => {
        const [x, y] = place(state);
        const { value, note } = state;
        const drop = size / 2 + font * (note?.includes("\n") ? 1.35 : 0.85);
        return (
          <g key={i}>
            <Token x={x} y={y} value={value} size={size} />
            {note !== undefined && (
              <Text x={x} y={state.isNoteAbove ? y - drop : y + drop} text={note} size={font} />
            )}
          </g>
        );
      })}
      <Chip
        x={width / 2}
        y={0.945 * height}
        text={verdict}
        hue={isAbsurd ? "bad" : "warning"}
        size={font}
      />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => graphOf(facts).verdict,
  Picture,
} satisfies Drawing<States>;
