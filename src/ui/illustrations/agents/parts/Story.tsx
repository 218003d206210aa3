/** A comic strip of the events that decide Alice's bill, with the bill itself. */
import type { Moment, Restaurant } from "../../../../protocols/agents/restaurant.ts";
import {
  At,
  Chip,
  EDGE,
  Emblem,
  Head,
  Panel,
  SCENERY,
  Text,
  type Hue,
  type Mood,
  type PictureProps,
} from "../../kit/index.ts";
import { AGENT_HUES, Robot } from "./Agent.tsx";
import { totalOf } from "./Details.tsx";

interface Frame {
  readonly words: (agent: string) => string;
  readonly hue: Hue;
  readonly emblem: string;
  /** Alice's mood, if the frame is about her rather than the agent. */
  readonly mood?: Mood;
}

const FRAMES: Readonly<Record<Moment["kind"], Frame>> = {
  hire: { words: (agent) => `hires\n${agent}`, hue: "blue", emblem: "envelope", mood: "happy" },
  timeout: { words: () => "times\nout", hue: "warning", emblem: "alarm-clock", mood: "worried" },
  resend: { words: () => "resends\naward", hue: "blue", emblem: "envelope", mood: "neutral" },
  rehire: {
    words: (agent) => `rehires\n${agent}`,
    hue: "purple",
    emblem: "megaphone",
    mood: "neutral",
  },
  replace: {
    words: (agent) => `hires\n${agent}`,
    hue: "purple",
    emblem: "megaphone",
    mood: "neutral",
  },
  start: { words: () => "starts\nthe job", hue: "gray", emblem: "scroll" },
  repeat: { words: () => "repeats\nthe job", hue: "bad", emblem: "scroll" },
  recognize: { words: () => "skips\na copy", hue: "good", emblem: "shield" },
};
const SLOTS = 6;

export const describeStory = (story: Restaurant["story"]): string =>
  story
    .map(({ kind, agent }) => {
      const { words, mood } = FRAMES[kind];
      return `${mood ? "c1" : agent} ${words(agent).replace("\n", " ")}.`;
    })
    .join(" ");

/** Draws a receipt with only its total, from its top left corner. */
function Receipt({ facts, width, height }: PictureProps<Restaurant>) {
  const isDouble = facts.charges.length > 1;
  return (
    <>
      <path
        d={`M0 0 H${width} V${height}${" l-5 -6 l-5 6".repeat(width / 10)} Z`}
        strokeWidth={1.6}
        style={{ fill: SCENERY.paper, stroke: EDGE }}
      />
      <At x={width / 2}>
        <Text y={18} text="c1’s bill" size={16} />
        <Text y={58} text={`$${totalOf(facts)}`} size={36} hue={isDouble ? "bad" : undefined} />
        {isDouble ? (
          <Chip y={102} text="Billed twice!" hue="bad" look="solid" size={15} />
        ) : (
          facts.charges.length === 1 && <Text y={102} text="for one menu" size={15} hue="gray" />
        )}
      </At>
    </>
  );
}

export function Story(props: PictureProps<Restaurant>) {
  const { facts, width, height } = props;
  const isWide = width > 500;
  const [top, receipt] = isWide ? [0, 130] : [26, 0];
  const pitch = (width - receipt) / SLOTS;
  const box = { width: pitch - (isWide ? 7 : 2), height: height - top };
  const size = isWide ? 58 : 38;
  return (
    <>
      {facts.story.slice(-SLOTS).map(({ kind, agent }, i) => {
        const { words, hue, emblem, mood } = FRAMES[kind];
        return (
          <At key={i} x={pitch * i} y={top}>
            <Panel x={0} y={0} {...box} />
            <Panel x={0} y={0} {...box} hue={hue} />
            <At x={box.width / 2 - 3} y={0.32 * box.height}>
              {mood ? (
                <Head id="c1" size={0.85 * size} mood={mood} />
              ) : (
                <At scale={size / 80}>
                  <Robot
                    hue={AGENT_HUES[agent]!}
                    face={kind === "recognize" ? "puzzled" : "busy"}
                  />
                </At>
              )}
              <Emblem name={emblem} x={0.46 * size} y={0.38 * size} size={0.44 * size} />
            </At>
            <Text
              x={box.width / 2}
              y={0.79 * box.height}
              text={words(agent)}
              size={isWide ? 16 : 13}
            />
          </At>
        );
      })}
      {isWide ? (
        <At x={width - receipt}>
          <Receipt {...props} width={receipt} />
        </At>
      ) : (
        <Chip
          x={width / 2}
          y={10}
          text={`${facts.charges.length > 1 ? "Billed twice" : "c1’s bill"}: $${totalOf(facts)}`}
          hue={facts.charges.length > 1 ? "bad" : "gray"}
          look="solid"
          size={14}
        />
      )}
    </>
  );
}
