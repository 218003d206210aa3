/** A write, drawn as a postcard or a snack list, with the stamp that leaders compare. */
import type { Ocean, Postcard } from "../../../../protocols/multi-leader/illustrations.ts";
import {
  At,
  color,
  EDGE,
  Emblem,
  Explained,
  hueOf,
  SCENERY,
  shade,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Hue,
} from "../../kit/index.ts";

/** The color of each leader's roof, and of its counter in every vector. */
export const LEADER_HUES: readonly Hue[] = ["indigo", "orange", "cyan"];

export const EMBLEMS: Readonly<Record<string, string>> = {
  Oslo: "snow-capped-mountain",
  Rome: "classical-building",
  Lima: "sun",
  Fiji: "beach-with-umbrella",
  nuts: "peanuts",
  tea: "hot-beverage",
  jam: "strawberry",
};

interface LandmarkProps {
  readonly place: string;
  readonly x?: number;
  readonly y: number;
  readonly size: number;
}

/** Draws a destination's landmark. No emblem looks like the Eiffel Tower. */
export function Landmark({ place, size, ...at }: LandmarkProps) {
  if (place !== "Paris") return <Emblem name={EMBLEMS[place] ?? "world-map"} size={size} {...at} />;
  return (
    <At {...at} scale={size / 40}>
      <path
        d="M0 -19 Q-2 6 -12 19 h6 q6 -13 12 0 h6 Q2 6 0 -19 Z M-8 9 h16 M-5 0 h10 M-2 -13 h4"
        strokeLinejoin="round"
        style={{ fill: SCENERY.wood, stroke: EDGE }}
      />
    </At>
  );
}

export const formatTime = (micros: number): string => `${(micros / 1e6).toFixed(1)} s`;

/** Formats a timestamp, with hundredths of a second if it has any. A child sees a time of day, with an hour for each second. */
export function formatStamp(micros: number, isForChild: boolean): string {
  if (!isForChild) return `${(micros / 1e6).toFixed(2).replace(/0$/, "")} s`;
  const minutes = Math.max(0, Math.round((60 * micros) / 1e6));
  return `${Math.floor(minutes / 60) % 12 || 12}:${String(minutes % 60).padStart(2, "0")}`;
}

/** Returns how far a vector's counter is from the vector's center. */
export const counterX = ({ length }: readonly number[], index: number, isRoomy = false): number =>
  (isRoomy ? 44 : length > 2 ? 18 : 22) * (index - (length - 1) / 2);

/** Draws a version vector as one colored cell per leader. A zero is hollow. */
export function Counters({
  vector,
  isRoomy = false,
}: {
  readonly vector: readonly number[];
  readonly isRoomy?: boolean;
}) {
  const step = counterX(vector, 1) - counterX(vector, 0);
  const cells = vector.map((count, i) => {
    const hue = LEADER_HUES[i]!;
    return (
      <At key={i} x={counterX(vector, i, isRoomy)}>
        <rect
          x={1 - step / 2}
          y={-8}
          width={step - 2}
          height={16}
          rx={3}
          style={{ fill: count > 0 ? shade(hue) : SURFACE, stroke: color(hue) }}
        />
        <Text text={String(count)} size={13} fill={count > 0 ? SURFACE : shade(hue)} />
      </At>
    );
  });
  return (
    <Explained
      as="Version vector: the writes seen from each leader, in its roof’s color"
      forChild="Counters: how many picks came from each side"
    >
      {cells}
    </Explained>
  );
}

/** Draws a snack list, 56 by 74 units. The items in `unwanted` are red. */
export function List({
  items,
  unwanted = [],
  pitch = 22,
}: {
  readonly items: readonly string[];
  readonly unwanted?: readonly string[];
  readonly pitch?: number;
}) {
  return (
    <>
      <rect
        x={-28}
        y={-37}
        width={56}
        height={74}
        rx={4}
        strokeWidth={1.4}
        style={{ fill: SURFACE, stroke: color("gray") }}
      />
      {items.slice(0, 3).map((item, i) => (
        <At key={item} y={pitch * (i + 0.68) - 37}>
          {unwanted.includes(item) && (
            <rect
              x={-26}
              y={-10}
              width={52}
              height={20}
              rx={4}
              style={{ fill: tint("bad", 0.25), stroke: color("bad") }}
            />
          )}
          <Emblem name={EMBLEMS[item] ?? "shopping-bags"} x={-16} size={17} />
          <Text x={-5} text={item} anchor="start" size={13} />
        </At>
      ))}
    </>
  );
}

/** The largest counter that fits in its cell. A lab that runs for long enough outgrows it. */
const MAX_COUNT = 99;

interface CardProps {
  readonly card: Postcard;
  readonly rule: Ocean["rule"];
  /** In the lab, a card without a vector or a timestamp names the leader that accepted the write. */
  readonly isLab?: boolean | undefined;
}

/** Draws a write, 56 by 74 units. */
export function Card({ card, rule, isLab }: CardProps) {
  const { value } = card;
  const { isForChild, isChallenge } = useEnvironment();
  if (rule === "merge" && !isLab)
    return (
      <>
        <List items={value.split("+")} pitch={17} />
        {!isForChild && (
          <At y={27}>
            <Counters vector={card.vector} />
          </At>
        )}
      </>
    );
  const hue = hueOf(value);
  const hasVector = isLab
    ? (rule === "vectors" || rule === "merge") &&
      !isForChild &&
      Math.max(...card.vector) <= MAX_COUNT
    : rule === "vectors" || (rule === "home" && isChallenge);
  const hasStamp = isLab || hasVector || rule === "timestamps";
  return (
    <>
      <rect
        x={-28}
        y={-37}
        width={56}
        height={74}
        rx={4}
        strokeWidth={1.8}
        style={{ fill: SURFACE, stroke: color(hue) }}
      />
      <rect
        x={-24}
        y={-33}
        width={48}
        height={hasStamp ? 32 : 46}
        rx={2}
        style={{ fill: tint(hue, 0.3) }}
      />
      <Landmark place={value} y={hasStamp ? -17 : -10} size={hasStamp ? 30 : 40} />
      <Text y={hasStamp ? 8 : 25} text={value} weight={800} />
      <At y={26}>
        {isLab && !hasVector && rule !== "timestamps" && (
          <Explained
            as="Origin: the leader that accepted this write"
            forChild="House: where this card came from"
          >
            <Text text={`(${card.by})`} size={13} hue="gray" />
          </Explained>
        )}
        {hasVector && <Counters vector={card.vector} />}
        {rule === "timestamps" && (
          <Explained as="Timestamp: the clock’s time when a leader accepted this write">
            <Text
              text={isLab ? formatTime(card.at) : formatStamp(card.at, isForChild)}
              size={13}
              hue={hue}
            />
          </Explained>
        )}
      </At>
    </>
  );
}
