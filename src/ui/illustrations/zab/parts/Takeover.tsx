/** What the box office adds while a server takes over: the three phases, the ranking of histories, and two majorities. */
import type { Booth, Phase } from "../../../../protocols/zab/box-office.ts";
import { Arrow, At, Chip, color, EDGE, SCENERY, Text, tint } from "../../kit/index.ts";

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

interface ComparisonProps {
  readonly booths: readonly Booth[];
  readonly xOf: (index: number) => number;
  readonly width: number;
  readonly height: number;
}

/** Draws a scoreboard with a column above B and one above C. The first row that isn't a tie decides. */
export function Comparison({ booths, xOf, width, height }: ComparisonProps) {
  const [, b, c] = booths;
  if (!b || !c) return null;
  const isWide = width > 500;
  const [size, margin] = isWide ? [19, 14] : [13, 5];
  const rows = [
    {
      question: "Later sync?",
      values: [b.synchronized, c.synchronized],
      format: (epoch: number) => `epoch ${epoch}`,
    },
    {
      question: "If tied, longer?",
      values: [b.last, c.last],
      format: (count: number) => `${count} ${count === 1 ? "sale" : "sales"}`,
    },
  ] as const;
  const deciding = rows.findIndex(({ values }) => values[0] !== values[1]);
  const pitch = (height - margin) / 3;
  return (
    <At y={margin}>
      <rect
        x={margin}
        width={width - 2 * margin}
        height={height - margin}
        rx={10}
        strokeWidth={2}
        style={{ fill: SCENERY.paper, stroke: EDGE }}
      />
      {[b, c].map(({ id }, j) => (
        <Text key={id} x={xOf(j + 1)} y={0.5 * pitch} text={`${id}’s history`} size={size} />
      ))}
      {rows.map(({ question, values, format }, i) => (
        <At key={question} y={(i + 1.35) * pitch}>
          <Text x={2.5 * margin} anchor="start" text={question} size={size} />
          {values[0] === values[1] && <Text x={(xOf(1) + xOf(2)) / 2} text="tie" size={size} />}
          {values.map((value, j) => {
            const wins = i === deciding && value === Math.max(...values);
            return (
              <Chip
                key={j}
                x={xOf(j + 1)}
                text={wins ? `${format(value)}: wins` : format(value)}
                hue={wins ? "good" : i === 0 ? "warning" : "gray"}
                look={wins ? "solid" : "soft"}
                width={isWide ? 150 : 84}
                size={isWide ? 16 : 13}
              />
            );
          })}
        </At>
      ))}
    </At>
  );
}

interface MajoritiesProps {
  readonly booths: readonly Booth[];
  readonly xOf: (index: number) => number;
  /** The booths' top edge, bottom edge, and width. */
  readonly top: number;
  readonly ground: number;
  readonly width: number;
}

/** Draws one loop around the servers that store the first sale, and another around those that have joined the newest epoch. */
export function Majorities({ booths, xOf, top, ground, width }: MajoritiesProps) {
  const isWide = width > 150;
  const [size, margin, band] = isWide ? [18, 16, 48] : [13, 6, 34];
  const epoch = Math.max(...booths.map(({ promised }) => promised));
  const placesOf = (test: (booth: Booth) => boolean) =>
    booths.flatMap((booth, i) => (test(booth) ? xOf(i) : []));
  const groups = [
    {
      text: "stored c1’s sale",
      hue: "orange",
      places: placesOf(({ last }) => last > 0),
      y: top - band,
      labelY: top - band / 2 - 2,
    },
    {
      text: `joined epoch ${epoch}`,
      hue: "purple",
      places: placesOf(({ promised }) => promised === epoch),
      y: top - margin / 2,
      labelY: ground + band / 2 + 2,
    },
  ] as const;
  return groups.map(({ text, hue, places, y, labelY }) => {
    if (places.length === 0) return null;
    const [left, right] = [Math.min(...places), Math.max(...places)];
    return (
      <g key={hue}>
        <rect
          x={left - width / 2 - margin}
          y={y}
          width={right - left + width + 2 * margin}
          height={ground - top + band + margin / 2}
          rx={isWide ? 20 : 10}
          strokeWidth={isWide ? 4 : 2.5}
          fillOpacity={0.6}
          style={{ fill: tint(hue, 0.35), stroke: color(hue) }}
        />
        <Chip x={(left + right) / 2} y={labelY} text={text} hue={hue} look="solid" size={size} />
      </g>
    );
  });
}
