import { At, Bubble, Emblem, Person, SCENERY } from "../../kit/index.ts";
import { Bandstand } from "./Backdrops.tsx";
import { lookOfFan } from "./Theater.tsx";

interface InboxProps {
  readonly fan: string;
  readonly tickets: number;
  readonly width: number;
  readonly height: number;
}

const REACTIONS = [
  { mood: "neutral", text: "Where’s\nmy ticket?" },
  { mood: "happy", text: "Got my\nticket!" },
] as const;
const TOO_MANY = { mood: "worried", text: "But I only\nbought one!" } as const;

/** Draws a strip with a fan and the tickets that they've received, from its top left corner. */
export function Inbox({ fan, tickets, width, height }: InboxProps) {
  const isWide = width > 500;
  const { mood, text } = REACTIONS[tickets] ?? TOO_MANY;
  const middle = 0.44 * width;
  const fill = tickets > 0 ? SCENERY.velvet : SCENERY.night;
  return (
    <>
      <rect width={width} height={height} rx={8} style={{ fill }} />
      <Bubble
        x={middle - 0.5 * height}
        y={height / 2}
        side="left"
        text={text}
        hue={tickets > 1 ? "bad" : undefined}
        size={isWide ? 20 : 14}
      />
      <Person
        id={fan}
        look={lookOfFan(fan)}
        mood={mood}
        x={middle}
        y={height / 2 + 2}
        size={height - 6}
      />
      {Array.from({ length: Math.min(2, tickets) }, (_, i) => (
        <Emblem
          key={i}
          name="ticket"
          x={middle + 0.85 * height * (i + 1)}
          y={height / 2}
          size={0.75 * height}
        />
      ))}
      {isWide && tickets > 0 && (
        <At x={width - 140} y={height - 1} scale={0.88}>
          <Bandstand />
        </At>
      )}
    </>
  );
}
