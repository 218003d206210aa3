/** The two on-call rows with the padlocks that two-phase locking would put on them, and the writes that would wait. */
import type { RowLocks } from "../../../protocols/isolation/locks.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  ExampleTag,
  Mark,
  Person,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { HUES } from "./parts/Schedule.tsx";

type Rows = readonly RowLocks[];

const WIDE = { person: 116, card: 250, tall: 160, font: 20 };
const NARROW = { person: 56, card: 136, tall: 116, font: 13 };

/** What each doctor says about their read locks, until a write has to wait. */
const REMARKS = ["No one else\ncan change\nwhat I read.", "But I can\nread those\nrows too."];

/** Draws a padlock with its holder's name, in proportion to the font size. */
function Padlock({
  holder,
  hue,
  font,
}: {
  readonly holder: string;
  readonly hue: Hue;
  readonly font: number;
}) {
  return (
    <>
      <At scale={font / 13}>
        <g style={{ stroke: color(hue) }}>
          <path d="M-11 -14 v-6 a11 11 0 0 1 22 0 v6" strokeWidth={4} style={{ fill: "none" }} />
          <rect
            x={-20}
            y={-14}
            width={40}
            height={28}
            rx={6}
            strokeWidth={2}
            style={{ fill: tint(hue, 0.3) }}
          />
        </g>
      </At>
      <Text text={holder} size={font} />
      <Text y={1.8 * font} text="read lock" hue={hue} size={Math.max(13, font - 4)} />
    </>
  );
}

function Picture({ facts: rows, width, height, messages }: PictureProps<Rows>) {
  const { person, card, tall, font } = width < 500 ? NARROW : WIDE;
  const isDeadlock = rows.every(({ waitsFor }) => waitsFor !== null);
  const edge = width / 2 - 0.6 * person;
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.wall} />
      <ExampleTag x={width - 8} y={16} anchor="end" size={13} />
      {rows.map(({ id, readers, waitsFor }, side) => {
        const sign = side === 0 ? -1 : 1;
        const [from, to] = [sign * (edge - 0.45 * person), sign * (card / 2 + font)];
        const request = messages.find((one) => one.from === id && one.fate === "flying");
        const isReading = !readers.includes(id);
        const sent = request?.progress ?? 0;
        // A write's arrow starts halfway through its trip, so that it doesn't distract from the other doctor's read.
        const progress = waitsFor ? 1 : isReading ? sent : 2 * sent - 1;
        // A read goes to both rows, and a write goes only to the doctor's own.
        const targets = isReading ? [0, -0.55 * sign * height] : [0];
        return (
          <At key={id} x={width / 2} y={(0.5 + 0.275 * sign) * height}>
            <rect
              x={-card / 2}
              y={-tall / 2}
              width={card}
              height={tall}
              rx={10}
              strokeWidth={2}
              style={{ fill: SURFACE, stroke: EDGE }}
            />
            <Text y={1.2 * font - tall / 2} text={`${id}’s row: on call`} size={font + 1} />
            {rows.map(
              ({ id: holder }, i) =>
                readers.includes(holder) && (
                  <At
                    key={holder}
                    x={(i - 0.5) * 0.47 * card}
                    y={0.13 * tall}
                    opacity={waitsFor && holder !== waitsFor ? 0.3 : 1}
                  >
                    <Padlock holder={holder} hue={HUES[i]!} font={font} />
                  </At>
                ),
            )}
            <At x={sign * edge}>
              <Person
                id={id}
                size={person}
                shirt={HUES[side]}
                mood={waitsFor ? "worried" : "neutral"}
              />
              <Chip y={person / 2 + 6} text={id} hue={HUES[side]} look="solid" size={font} />
              {!isReading && rows.every((row) => row.waitsFor === null) && (
                <Bubble
                  y={side === 0 ? person / 2 + font + 6 : -person / 2 - 2}
                  side={side === 0 ? "below" : "above"}
                  shift={-sign * 0.36 * person}
                  text={REMARKS[side]!}
                  hue={HUES[side]}
                  size={font + 1}
                />
              )}
            </At>
            {progress > 0 && (
              <>
                {targets.map((y) => (
                  <Arrow
                    key={y}
                    from={[from, 0]}
                    to={[to, y]}
                    progress={progress}
                    hue={HUES[side]}
                    width={font / 4}
                  />
                ))}
                <Text
                  x={(from + to) / 2}
                  y={(isReading ? sign : -1) * 1.3 * font}
                  text={isReading ? "read" : "write"}
                  hue={HUES[side]}
                  size={font}
                />
              </>
            )}
            {waitsFor && (
              <>
                <Mark kind="waiting" x={(sign * card) / 2} size={1.6 * font} />
                <Arrow
                  from={[-sign * (card / 2 + 4), 0]}
                  to={[
                    -sign * edge,
                    -sign * (0.55 * height - person / 2 - (side === 0 ? 6 : font + 10)),
                  ]}
                  bend={0.4 * person}
                  hue={HUES[side]}
                  width={font / 4}
                />
                <Chip
                  x={(-sign * (width + card)) / 4}
                  y={-sign * 0.11 * height}
                  text={`${id} waits\nfor ${waitsFor}`}
                  hue={HUES[side]}
                  look="solid"
                  size={font}
                />
              </>
            )}
          </At>
        );
      })}
      {isDeadlock && (
        <Chip
          x={width / 2}
          y={height / 2}
          text={width < 500 ? "Deadlock" : "Deadlock: one must abort"}
          hue="warning"
          look="solid"
          size={font + 2}
        />
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts
      .map(
        ({ id, readers, waitsFor }) =>
          `Read locks on ${id}’s row: ${readers.join(" and ") || "none"}.${waitsFor ? ` ${id}’s write waits for ${waitsFor}.` : ""}`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Rows>;
