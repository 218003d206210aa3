/** Amy, and a meter that fills as her suspicion accrues. */
import {
  At,
  Bubble,
  color,
  EDGE,
  SCENERY,
  SURFACE,
  Text,
  type Hue,
  type Mood,
} from "../../kit/index.ts";
import { oddsOf } from "./rarity.ts";
import { Climber } from "./Scenery.tsx";

/** This score fills the meter. */
const FULL = 4;
/** Amy has one reaction for each whole point of φ. */
const REACTIONS: readonly { text: string; mood: Mood; hue: Hue }[] = [
  { text: "That happens all the time.", mood: "happy", hue: "good" },
  { text: "Hmm. That’s a little unusual.", mood: "neutral", hue: "warning" },
  { text: "That almost never happens…", mood: "worried", hue: "warning" },
  { text: "Something must be wrong!", mood: "sad", hue: "bad" },
];

interface WorryProps {
  readonly phi: number;
  readonly width: number;
  readonly height: number;
}

export function Worry({ phi, width, height }: WorryProps) {
  const [left, size, figure] = width < 500 ? [62, 13, 52] : [124, 17, 88];
  const { text, mood, hue } = REACTIONS[Math.min(REACTIONS.length - 1, Math.floor(phi))]!;
  const length = width - left - 16;
  const bar = { x: left, y: 0.44 * height, height: 1.2 * size, rx: 0.6 * size };
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.paper }} />
      <At x={left / 2} y={0.42 * height}>
        <Climber id="n1" mood={mood} size={figure} />
        <Text y={figure / 2 + size} text="n1" size={size} />
      </At>
      <Bubble x={left - 8} y={0.22 * height} side="right" text={text} hue={hue} size={size} />
      <rect {...bar} width={length} style={{ fill: SURFACE }} />
      <rect {...bar} width={length * Math.min(1, phi / FULL)} style={{ fill: color(hue) }} />
      <rect {...bar} width={length} fill="none" stroke={EDGE} strokeWidth={2} />
      {[1, 2, 3].map((score) => (
        <At key={score} x={left + (length * score) / FULL} y={bar.y}>
          <path d={`M0 0 v${bar.height + 3}`} stroke={EDGE} strokeWidth={2} />
          <Text y={bar.height + 1.5 * size} text={`φ = ${score}\n${oddsOf(score)}`} size={size} />
        </At>
      ))}
    </>
  );
}
