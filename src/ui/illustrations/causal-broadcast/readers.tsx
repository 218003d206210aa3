/** A crowd of readers between the two chats that they might have seen: question first, or answer first. */
import type { Races } from "../../../protocols/causal-broadcast/metrics.ts";
import {
  At,
  EDGE,
  Person,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Balloon } from "./parts/Messages.tsx";

/** Half of the readers fill whole columns at both sizes. */
const READERS = 16;
const FRIENDS = 5;

const percent = (share: number) => `${Math.round(100 * share)}%`;

interface ChatProps {
  readonly isSwapped: boolean;
  readonly share: number;
  readonly width: number;
  readonly height: number;
}

/** Draws a phone with a question and its answer, and how many readers saw them in this order. */
function Chat({ isSwapped, share, width, height }: ChatProps) {
  const lines = isSwapped ? ["Answer", "Question"] : ["Question", "Answer"];
  const size = width > 100 ? 17 : 13;
  return (
    <>
      <rect
        x={-width / 2}
        y={8}
        width={width}
        height={height - 16}
        rx={14}
        strokeWidth={4}
        style={{ fill: SURFACE, stroke: EDGE }}
      />
      {lines.map((text, i) => (
        <At key={text} y={(0.2 + 0.21 * i) * height}>
          <Balloon
            width={width - 18}
            height={0.17 * height}
            hue={text === "Question" ? "blue" : isSwapped ? "bad" : "purple"}
            side={-1}
          />
          <Text text={text} size={size} />
        </At>
      ))}
      <Text
        y={0.72 * height}
        text={percent(share)}
        size={1.8 * size}
        weight={800}
        hue={share === 0 ? "gray" : isSwapped ? "bad" : "good"}
      />
    </>
  );
}

function Picture({ facts: { overtaken }, width, height }: PictureProps<Races>) {
  const [phone, rows] = width > 500 ? [124, 2] : [82, 4];
  const left = phone + 14;
  const step = ((width - 2 * left) * rows) / READERS;
  const row = (height - 20) / rows;
  const happy = READERS - Math.round(READERS * overtaken);
  const divide = left + (happy / rows) * step;
  return (
    <>
      <rect width={width} height={height} style={{ fill: tint("good", 0.18) }} />
      {overtaken > 0 && (
        <rect
          x={divide}
          width={width - divide}
          height={height}
          style={{ fill: tint("bad", 0.22) }}
        />
      )}
      {[false, true].map((isSwapped) => (
        <At
          key={String(isSwapped)}
          x={isSwapped ? width - left / 2 : left / 2}
          opacity={isSwapped && overtaken === 0 ? 0.45 : 1}
        >
          <Chat
            isSwapped={isSwapped}
            share={isSwapped ? overtaken : 1 - overtaken}
            width={phone}
            height={height}
          />
        </At>
      ))}
      {Array.from({ length: READERS }, (_, i) => (
        <Person
          key={i}
          look={i % FRIENDS}
          x={left + (Math.floor(i / rows) + 0.5) * step}
          y={10 + ((i % rows) + 0.5) * row}
          size={Math.min(row, 1.12 * step)}
          mood={i < happy ? "happy" : "sad"}
          shirt={i < happy ? "good" : "bad"}
        />
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) =>
    `${percent(facts.overtaken)} of the answers showed up before their question.`,
  Picture,
} satisfies Drawing<Races>;
