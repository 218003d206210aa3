/** A fan with a phone, whose screen shows what the fan knows. */
import type { Audience, Fan } from "../../../../protocols/epidemic/crowd.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  EDGE,
  Emblem,
  hueOf,
  Mark,
  Person,
  SCENERY,
  SHADOW,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Mood,
} from "../../kit/index.ts";
import { Hat } from "./Hat.tsx";

/** Picks a look for each fan. Even looks are women, and odd ones are men. */
const LOOKS = [0, 1, 2, 3, 4, 5, 6, 7, 4, 3, 0, 5, 6, 2, 4, 3, 2, 7, 0, 1];

export const lookFor = (id: string): number => LOOKS[(Number(id.slice(1)) - 1) % LOOKS.length] ?? 0;

export function moodFor({ news, state }: Fan, { fans, newest, isOver, overrun }: Audience): Mood {
  if (state === "down") return "asleep";
  if (overrun) return "worried";
  if (news && news.written === newest) return "happy";
  if (isOver) return "sad";
  // Fans without news start to worry once they are in the minority.
  return !news && 2 * fans.filter((fan) => fan.news).length > fans.length ? "worried" : "neutral";
}

interface FanProps {
  readonly fan: Fan;
  readonly audience: Audience;
  readonly size: number;
  /** Hides the fan's state, which the learner's node can't know. */
  readonly isHidden?: boolean;
  /** Leaves the tag off the name of a fan who has no news, so that the others stand out. */
  readonly isCrowded?: boolean;
}

/** Draws a fan, centered on the origin. An infective fan glows and holds the phone high, and a removed one lowers it. */
export function FanWithPhone({ fan, audience, size, isHidden = false, isCrowded }: FanProps) {
  const { you, isForChild } = useEnvironment();
  const { id, news } = fan;
  const state = isHidden ? "susceptible" : fan.state;
  const hue = news && !isHidden && state !== "down" ? hueOf(news.city) : "gray";
  const isTelling = state === "infective";
  const mood = isHidden ? "neutral" : moodFor(fan, audience);
  const look = isTelling ? "solid" : state === "removed" || isHidden ? "soft" : "open";
  // The outline has to clear the longest name, even around a small fan.
  const reach = Math.max(0.62 * size, 22);
  return (
    <Clickable
      subject={{ type: "node", id }}
      x={-reach}
      y={-0.6 * size}
      width={2 * reach}
      height={1.1 * size + 18}
    >
      <ellipse cy={size / 2} rx={size / 2} ry={size / 9} style={{ fill: SHADOW }} />
      <At scale={isTelling ? 1 : 0}>
        <circle r={0.54 * size} style={{ fill: SCENERY.sun }} />
      </At>
      <At opacity={state === "down" ? 0.5 : 1}>
        <Person id={id} look={lookFor(id)} mood={mood} shirt={hue} size={size} />
        <Hat id={id} size={size} />
      </At>
      <At x={0.47 * size} y={isTelling ? -0.2 * size : 0.2 * size} scale={size / 50}>
        <g strokeWidth={1.5} style={{ stroke: EDGE }}>
          <rect x={-6} y={-10} width={12} height={20} rx={3} style={{ fill: SURFACE }} />
          <rect
            x={-4}
            y={-7.5}
            width={8}
            height={13}
            style={{ stroke: "none", fill: hue === "gray" ? tint("gray", 0.4) : color(hue) }}
          />
        </g>
        {isTelling && (
          <path
            d="M-5 -14 q5 -4 10 0 M-8 -18 q8 -7 16 0"
            strokeWidth={2}
            style={{ fill: "none", stroke: color(hue) }}
          />
        )}
      </At>
      {state === "removed" && !isForChild && (
        <Emblem name="zzz" x={0.47 * size} y={-0.25 * size} size={0.4 * size} />
      )}
      {isHidden && <Mark kind="unknown" x={0.47 * size} y={0.2 * size} size={0.42 * size} />}
      {state === "down" &&
        (isForChild ? (
          <Emblem name="zzz" x={0.47 * size} y={-0.25 * size} size={0.4 * size} />
        ) : (
          <Mark kind="cross" x={0.45 * size} y={0.1 * size} />
        ))}
      {isCrowded && state === "susceptible" && mood !== "sad" ? (
        <Text y={size / 2 + 8} text={id} hue="gray" size={13} />
      ) : (
        <Chip
          y={size / 2 + 6}
          text={you === id ? "You" : id}
          hue={mood === "sad" ? "bad" : hue}
          look={state === "down" && !isForChild ? "gone" : look}
          size={13}
        />
      )}
    </Clickable>
  );
}
