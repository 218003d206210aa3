/** The message that the learner schedules on each phone in the final challenge. */
import { Chip, Handle, tint, useEnvironment } from "../../kit/index.ts";
import { hueFor } from "./Messages.tsx";

/** These match the questions in final-challenge.md. */
const DRAFTS: Readonly<Record<string, string>> = { ann: "Where?", bob: "Pizza?", cat: "Noodles?" };

interface DraftProps {
  readonly id: string;
  readonly width: number;
}

/** Draws a slider for the message's time at the origin, and the message above it. */
export function Draft({ id, width }: DraftProps) {
  const setting = `send ${id}`;
  const dial = useEnvironment().dialFor(setting);
  if (!dial) return null;
  const { stops, value, format } = dial;
  const half = 0.33 * width;
  return (
    <>
      <Chip
        y={-46}
        text={`“${DRAFTS[id]}”\nat ${format(value)}`}
        hue={hueFor(id)}
        look="open"
        size={width > 150 ? 20 : 14}
        width={0.8 * width}
      />
      <path d={`M${-half} 0 H${half}`} strokeWidth={16} style={{ stroke: tint("blue") }} />
      <Handle
        setting={setting}
        at={(time) => [half * ((2 * stops.indexOf(time)) / (stops.length - 1) - 1), 0]}
      />
    </>
  );
}
