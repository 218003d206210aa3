/** What the box office adds while a server takes over: the three phases, and the two majorities that overlap. */
import type { Booth, Phase } from "../../../../protocols/zab/box-office.ts";
import { Arrow, Chip, color, tint } from "../../kit/index.ts";

const TITLES = ["Discovery", "Synchronization", "Broadcast"];
const STYLES = {
  done: { hue: "good", look: "soft" },
  now: { hue: "purple", look: "solid" },
  next: { hue: "gray", look: "open" },
  skipped: { hue: "bad", look: "gone" },
} as const;
const PITCH = 150;

/** Draws a new leader's phases, centered on the origin. A phone has room to name only the current one. */
export function Phases({
  phases,
  isWide,
}: {
  readonly phases: readonly Phase[];
  readonly isWide: boolean;
}) {
  const now = phases.indexOf("now");
  return phases.map((phase, i) => {
    const text = `${i + 1}. ${TITLES[i]}`;
    if (!isWide) {
      const isNow = phase === "now";
      // The current phase's name pushes the other two numbers aside.
      const push = now < 0 ? 0 : 52 * Math.sign(i - now);
      return (
        <Chip
          key={i}
          x={30 * (i - 1) + push}
          text={isNow ? text : `${i + 1}`}
          width={isNow ? 130 : 26}
          size={13}
          {...STYLES[phase]}
        />
      );
    }
    const x = (i - 1) * PITCH;
    return (
      <g key={i}>
        {i > 0 && (
          <Arrow
            from={[x - PITCH + (i === 1 ? 57 : 72), 0]}
            to={[x - (i === 1 ? 71 : 56), 0]}
            width={1.5}
          />
        )}
        <Chip x={x} text={text} width={i === 1 ? 138 : 108} {...STYLES[phase]} />
      </g>
    );
  });
}

interface MajoritiesProps {
  readonly booths: readonly Booth[];
  readonly xOf: (index: number) => number;
  /** The booths' top edge, bottom edge, and width. */
  readonly top: number;
  readonly ground: number;
  readonly width: number;
}

/** Marks the servers that store the first sale, those that have joined the newest epoch, and any that did both. */
export function Majorities({ booths, xOf, top, ground, width }: MajoritiesProps) {
  const isWide = width > 150;
  const row = isWide ? 38 : 27;
  const epoch = Math.max(...booths.map(({ promised }) => promised));
  const placesOf = (test: (booth: Booth) => boolean) =>
    booths.flatMap((booth, i) => (test(booth) ? xOf(i) : []));
  const stored = placesOf(({ last }) => last > 0);
  const joined = placesOf(({ promised }) => promised === epoch);
  const rows = [
    { text: "stored the sale", otherwise: "missed it", hue: "orange", places: stored },
    { text: `joined epoch ${epoch}`, otherwise: "no reply", hue: "purple", places: joined },
  ] as const;
  return (
    <>
      {stored
        .filter((x) => joined.includes(x))
        .map((x) => (
          <g key={x}>
            <rect
              x={x - width / 2 - (isWide ? 12 : 6)}
              y={top - 8}
              width={width + (isWide ? 24 : 12)}
              height={ground - top + 16 + 2 * row}
              rx={12}
              strokeWidth={3}
              style={{ fill: tint("good", 0.3), stroke: color("good") }}
            />
            {isWide && (
              <Chip x={x} y={top - 18} text="server in both groups" hue="good" look="solid" />
            )}
          </g>
        ))}
      {rows.map(({ text, otherwise, hue, places }, i) => {
        const y = ground + 4 + (i + 0.5) * row;
        return (
          <g key={text}>
            {booths.map(({ id }, j) => (
              <Chip
                key={id}
                x={xOf(j)}
                y={y}
                {...(places.includes(xOf(j))
                  ? { text, hue, look: "solid" }
                  : { text: otherwise, hue: "gray", look: "open" })}
                width={width - 4}
                size={isWide ? 17 : 13}
              />
            ))}
          </g>
        );
      })}
    </>
  );
}
