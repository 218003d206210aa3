/** The road past the three cities. Alice waits in one of them, and each read sends a parcel to one. A cat gets the strays. */
import type { Store } from "../../../../protocols/dynamo/pictures.ts";
import {
  At,
  Bubble,
  Chip,
  Clickable,
  Emblem,
  hueOf,
  Mark,
  Person,
  Token,
  useEnvironment,
  type Mood,
} from "../../kit/index.ts";
import { Landmark, Outskirts } from "./City.tsx";
import { Countryside, ROAD, Warehouse } from "./Countryside.tsx";

const CITIES = ["Rome", "Oslo", "Lima"];
/** The role-play's choices that are worded differently from their city. */
const CHOICES: Readonly<Record<string, string>> = { Rome: "Rome, two to one" };
/** The choices that ship nothing. Each takes the place of a city that its decision doesn't offer. */
const HOLDS: Readonly<Record<string, string>> = { Rome: "An error", Lima: "Wait for D" };

/** Returns how Alice feels about her latest parcel, if one has gone out. She appears twice, with the same face. */
export function moodOfAlice({ rounds, home }: Store): Mood | undefined {
  const read = rounds.findLast(
    ({ isWrite, stage, isOver }) => !isWrite && stage === "done" && isOver,
  );
  if (!read) return undefined;
  if (read.city !== home) return "sad";
  // The parcel was lucky if her write never reached its quorum.
  return rounds.findLast(({ isWrite }) => isWrite)?.stage === "failed" ? "neutral" : "happy";
}

interface StreetProps {
  readonly facts: Store;
  readonly width: number;
  readonly height: number;
  /** How many requests are drawn above the street. */
  readonly rows: number;
  /** Hides Alice and the parcels, which a replica can't see. */
  readonly isDeciding: boolean;
}

export function Street({ facts, width, height, rows, isDeciding }: StreetProps) {
  const { rounds, home } = facts;
  const { isForChild, actionOn, you } = useEnvironment();
  const sent = rounds.flatMap(({ isWrite, stage, isOver, city }) =>
    !isWrite && stage === "done" && isOver && !isDeciding ? city : [],
  );
  // Lima stays off the road until the story goes there.
  const cities =
    you !== null || rounds.some(({ city }) => city === "Lima") ? CITIES : CITIES.slice(0, 2);
  const isWide = width > 500;
  const ground = height - ROAD;
  // A third request takes some of the sky, so the cities shrink to stay under it.
  const hasRoom = isWide && rows < 3;
  const size = hasRoom ? 80 : isWide ? 62 : 46;
  const depot = isWide ? 70 : 0;
  const xOf = (city: string): number =>
    depot + ((width - depot) * (Math.max(0, CITIES.indexOf(city)) + 0.5)) / cities.length;
  const latest = sent.at(-1);
  const isChoosing = Boolean(actionOn({ type: "choice", label: "Oslo" }));
  return (
    <>
      <At y={ground}>
        <Countryside width={width} sky={hasRoom ? 96 : ground} />
        {isWide && (
          <At x={44} scale={size / 80}>
            <Warehouse />
          </At>
        )}
      </At>
      {cities.map((city) => {
        const hold = actionOn({ type: "choice", label: HOLDS[city] ?? "" }) && HOLDS[city];
        return (
          <At key={city} x={xOf(city)} y={ground}>
            {!isChoosing && <Outskirts city={city} size={size} />}
            <Clickable
              subject={{ type: "choice", label: hold ?? CHOICES[city] ?? city }}
              x={-0.7 * size}
              y={3 - ground}
              width={1.4 * size}
              height={height - 4}
            >
              {hold ? (
                <Mark
                  kind={city === "Rome" ? "alert" : "waiting"}
                  y={-0.36 * size}
                  size={0.55 * size}
                />
              ) : (
                <Landmark city={city} y={-0.33 * size} size={size} />
              )}
              <Chip
                y={10}
                text={hold ?? city}
                hue={hold ? "gray" : hueOf(city)}
                look="solid"
                size={13}
              />
            </Clickable>
            {sent.includes(city) && city !== home && (
              <At x={0.78 * size} y={-0.24 * size}>
                <Emblem name="cat" size={0.58 * size} />
                {/* Lima is at the end of the road, with no room for a bubble. */}
                {isWide &&
                  city === latest &&
                  city !== "Lima" &&
                  !(facts.isPlain && facts.isSloppy) && (
                    <Bubble x={24} y={-10} side="right" text={"Wrong\nhouse!"} hue="bad" />
                  )}
              </At>
            )}
            {sent.includes(city) && (
              <At x={-0.72 * size} y={-0.2 * size}>
                <Emblem name={isForChild ? "envelope" : "package"} size={0.55 * size} />
                <Mark kind={city === home ? "check" : "cross"} y={-0.36 * size} size={0.3 * size} />
              </At>
            )}
          </At>
        );
      })}
      {isWide && (
        <At x={latest === undefined ? 50 : xOf(latest) - size - 28} y={ground - 8}>
          <g transform="scale(-1 1)">
            <Emblem name="delivery-truck" size={54} />
          </g>
        </At>
      )}
      {!isDeciding && (
        <Person
          id="c1"
          x={xOf(home) + 0.76 * size}
          y={ground - 0.3 * size}
          size={0.68 * size}
          mood={moodOfAlice(facts)}
        />
      )}
      {isChoosing && (
        <At x={(xOf("Rome") + xOf("Oslo")) / 2} y={ground - 0.2 * size}>
          <Token
            choices={CITIES}
            x={-0.34 * size}
            y={-0.34 * size}
            width={0.68 * size}
            height={0.68 * size}
          >
            <Emblem name="package" size={0.55 * size} />
          </Token>
        </At>
      )}
    </>
  );
}
