/** The agent loop as a game: the learner is the model, which calls tools until it knows enough to answer. */
import { useState } from "react";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Emblem,
  ExampleTag,
  FAINT,
  Panel,
  Person,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Robot } from "./parts/Agent.tsx";
import { answerAfter, MAX_CALLS, resultsOf, TOOLS, type Tool } from "./parts/calls.ts";

const WIDE = { font: 18, size: 104, middle: 134, desk: 282, model: 258, tool: 166, row: 72 };
const NARROW = { font: 13, size: 56, middle: 94, desk: 202, model: 128, tool: 108, row: 50 };

/** Draws the page that holds everything the model knows, from its top left corner. It has a card for each call. */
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
  const isWide = width > 500;
  const results = resultsOf(calls);
  const top = 2 * font + 2;
  const [pitch, tall] = [(width - 6) / MAX_CALLS, height - top - 6];
  return (
    <>
      <rect
        width={width}
        height={height}
        rx={6}
        strokeWidth={2}
        style={{ fill: SCENERY.paper, stroke: EDGE }}
      />
      <Text x={8} y={font + 1} anchor="start" text="Context" size={font} hue="gray" />
      <Text
        x={5.6 * font}
        y={font + 1}
        anchor="start"
        text="Translate “ropa vieja.” List allergens."
        size={font}
      />
      {Array.from({ length: MAX_CALLS }, (_, i) => {
        const result = results[i];
        return (
          <At key={i} x={3 + pitch * (i + 0.5)} y={top}>
            <rect
              x={3 - pitch / 2}
              width={pitch - 6}
              height={tall}
              rx={8}
              strokeWidth={2}
              strokeDasharray={result ? undefined : "6 6"}
              style={{
                fill: result ? tint(result.isError ? "bad" : "good", 0.15) : "none",
                stroke: result ? color(result.isError ? "bad" : "good") : FAINT,
              }}
            />
            {result ? (
              <>
                <Emblem name={result.emblem} y={0.3 * tall} size={0.48 * tall} />
                <Text y={0.76 * tall} text={result.text} size={isWide ? 16 : 13} />
              </>
            ) : (
              <Text y={tall / 2} text={`result ${i + 1}`} hue="gray" size={font} weight={500} />
            )}
          </At>
        );
      })}
    </>
  );
}

/** Draws the dish as the model described it, or a mystery until the model answers. */
function Dish({ answer }: { readonly answer: ReturnType<typeof answerAfter> | null }) {
  return (
    <>
      {[50, 39].map((r) => (
        <circle key={r} r={r} strokeWidth={2} style={{ fill: SURFACE, stroke: EDGE }} />
      ))}
      <Emblem
        name={answer ? (answer.hasName ? "pot-of-food" : "running-shoe") : "red-question-mark"}
        size={60}
      />
      {answer && (
        <Emblem name={answer.hasWarning ? "peanuts" : "ambulance"} x={42} y={28} size={44} />
      )}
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
  const ending = answer?.isRight ? "proud" : "glum";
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
          face={answer ? ending : latest?.isError ? "puzzled" : latest ? "busy" : "idle"}
        />
      </At>
      <Text
        x={model}
        y={middle + size / 2 + 0.8 * font}
        text={isWide ? "Model (you)" : "Model"}
        size={font}
      />
      {!answer && (
        <>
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
          <Text x={hub} y={middle - 2 * gap - font} text="tool call" hue="purple" size={font} />
          <Text x={hub} y={middle + 2 * gap + font} text="result" hue="good" size={font} />
        </>
      )}
      <At x={hub} y={middle} scale={size / (answer ? 80 : 140)}>
        <Dish answer={answer} />
      </At>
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
