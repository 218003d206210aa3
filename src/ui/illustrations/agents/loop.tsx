/** The agent loop as a game: the learner is the model, which calls tools until it knows enough to answer. */
import { useState } from "react";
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
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Robot } from "./parts/Agent.tsx";
import { answerAfter, MAX_CALLS, resultsOf, TOOLS, type Tool } from "./parts/calls.ts";

const WIDE = { font: 18, size: 104, middle: 142, desk: 282, model: 258, tool: 166, row: 72 };
const NARROW = { font: 13, size: 56, middle: 94, desk: 202, model: 128, tool: 108, row: 50 };

/** Draws the page that holds everything the model knows, from its top left corner. */
function Context({
  calls,
  width,
  height,
  font,
}: {
  readonly calls: readonly Tool[];
  readonly width: number;
  readonly height: number;
  readonly font: number;
}) {
  const line = (height - 6) / (MAX_CALLS + 2);
  const isWide = width > 500;
  const lines = [
    { tool: "Task", query: null, text: "Translate “ropa vieja.” List allergens.", isError: false },
    ...resultsOf(calls),
  ];
  return (
    <>
      <rect
        width={width}
        height={height}
        rx={6}
        strokeWidth={2}
        style={{ fill: SCENERY.paper, stroke: EDGE }}
      />
      <Text
        x={10}
        y={3 + line / 2}
        anchor="start"
        text="Context: what the model reads"
        size={font}
        hue="gray"
      />
      {lines.map(({ tool, query, text, isError }, i) => {
        const hue = isError ? "bad" : query ? "good" : undefined;
        return (
          <At key={i} y={3 + line * (i + 1.5)}>
            <Text
              x={10}
              anchor="start"
              text={isWide && query ? `${tool}(${query})` : tool}
              size={font}
              hue={query ? "purple" : undefined}
            />
            <Text
              x={(isWide && query ? 14 : isWide ? 3.6 : 6.6) * font}
              anchor="start"
              text={isWide && query ? `→ ${text}` : text}
              size={font}
              hue={hue}
              weight={500}
            />
          </At>
        );
      })}
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [calls, setCalls] = useState<readonly Tool[]>([]);
  const [hasAnswered, setHasAnswered] = useState(false);
  const isWide = width > 500;
  const { font, size, middle, desk, model, tool, row } = isWide ? WIDE : NARROW;
  const answer = hasAnswered ? answerAfter(calls) : null;
  const latest = answer ? undefined : resultsOf(calls).at(-1);
  const left = MAX_CALLS - calls.length;
  const [alice, shelf] = [0.62 * size, width - tool / 2 - 8];
  const [near, far] = [model + size / 2, shelf - tool / 2 - 8];
  const [hub, gap] = [(near + far) / 2, 0.24 * size];
  const verdict = answer?.isRight ? "good" : "bad";
  const action = answer ? "Start over" : "Answer";
  function finish(): void {
    if (hasAnswered) setCalls([]);
    setHasAnswered(!hasAnswered);
  }
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Scenery y={desk} width={width} height={height - desk} rx={10} fill={SCENERY.wood} />
      <ExampleTag x={width - 8} y={desk - 15} anchor="end" size={13} />
      <Person
        id="c1"
        x={alice}
        y={middle}
        size={size}
        mood={answer ? (answer.isRight ? "happy" : "sad") : "neutral"}
      />
      <Text x={alice} y={middle + size / 2 + 0.8 * font} text="c1" size={font} />
      <At x={model} y={middle} scale={size / 80}>
        <Robot
          hue="orange"
          face={answer ? "proud" : latest?.isError ? "puzzled" : latest ? "busy" : "idle"}
        />
      </At>
      <Text
        x={model}
        y={middle + size / 2 + 0.8 * font}
        text={isWide ? "Model (you)" : "Model"}
        size={font}
      />
      <At opacity={answer ? 0.3 : 1}>
        <Arrow
          from={[near, middle - gap]}
          to={[far, middle - gap]}
          bend={gap}
          hue="purple"
          width={isWide ? 5 : 3}
        />
        <Arrow
          from={[far, middle + gap]}
          to={[near, middle + gap]}
          bend={gap}
          hue={latest?.isError ? "bad" : "good"}
          width={isWide ? 5 : 3}
        />
        <Text x={hub} y={middle - 2 * gap - font} text="1. Call a tool" hue="purple" size={font} />
        <Text
          x={hub}
          y={middle + 2 * gap + font}
          text={isWide ? "2. Read the result" : "2. Read result"}
          hue="good"
          size={font}
        />
        <Text x={hub} y={middle} text="3. Repeat" size={font} />
      </At>
      <Text
        x={shelf}
        y={middle - 1.5 * row - (isWide ? 12 : 6)}
        text={`Calls left: ${left}`}
        hue={left === 0 ? "bad" : undefined}
        size={font}
      />
      {TOOLS.map(({ name, emblem }, i) => {
        const face = (
          <>
            <Emblem name={emblem} x={1.4 * font - tool / 2} size={isWide ? 38 : 24} />
            <Text x={1.1 * font} text={name} size={font} />
          </>
        );
        return (
          <At key={name} x={shelf} y={middle + row * (i - 1)}>
            {left > 0 && !answer ? (
              <Button
                label={`Call ${name}`}
                onPress={() => setCalls([...calls, name])}
                width={tool}
                height={row - 8}
              >
                {face}
              </Button>
            ) : (
              <At opacity={0.5}>
                <Panel x={-tool / 2} y={4 - row / 2} width={tool} height={row - 8} />
                {face}
              </At>
            )}
          </At>
        );
      })}
      <At x={0.82 * size} y={desk - (isWide ? 32 : 27)}>
        <Button label={action} onPress={finish} width={1.42 * size} height={isWide ? 44 : 40}>
          <Text text={action} hue="blue" size={font} />
        </Button>
      </At>
      <g aria-live="polite">
        <Bubble
          x={alice}
          y={middle - size / 2 - 2}
          shift={isWide ? 68 : 34}
          max={isWide ? 320 : 112}
          text={
            answer?.remark ?? (left > 0 ? "What goes on my menu?" : "No calls left. Answer now!")
          }
          hue={answer ? verdict : undefined}
          size={font}
        />
        {answer && (
          <Chip
            x={1.68 * size}
            y={desk - (isWide ? 32 : 27)}
            anchor="start"
            text={`“${isWide ? answer.line : answer.line.replace(", ", ",\n")}”`}
            hue={verdict}
            look="solid"
            size={isWide ? 22 : 13}
          />
        )}
        <At x={8} y={desk + 6}>
          <Context calls={calls} width={width - 16} height={height - desk - 12} font={font} />
        </At>
      </g>
      <Cheer when={answer?.isRight ?? false} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "An example. The model calls a dictionary, a pantry, or a recipe book. Each result is added to its context, and it repeats that until it answers Alice.",
  Picture,
} satisfies Drawing<null>;
