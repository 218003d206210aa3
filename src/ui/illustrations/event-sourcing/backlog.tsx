/** The backlog over time as piles of envelopes, above the two rates that decide how fast it shrinks. */
import type { Backlog } from "../../../protocols/event-sourcing/backlog.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Head,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Rates } from "./parts/Rates.tsx";

/** The most envelopes in a pile, and the shortest time axis, in seconds. */
const [ROWS, MIN_SPAN] = [14, 36];

/** Checks the toy's recovery time, in seconds, against Alice's goal of 8 to 12. */
function Verdict({ took, size }: { readonly took: number; readonly size: number }) {
  const { dialFor, isForChild } = useEnvironment();
  if (isForChild || !dialFor("set speed")) return null;
  const miss =
    took > 12
      ? "Too slow! I want\n12 s or less."
      : took < 8
        ? "Too pricey! Even\n12 s would do."
        : null;
  return (
    <>
      <Head id="c1" size={4 * size} mood={miss ? "worried" : "happy"} />
      <Chip
        y={(miss ? 3.6 : 3) * size}
        text={miss ?? "★ Just right!"}
        hue={miss ? "warning" : "good"}
        look="solid"
        size={size}
      />
    </>
  );
}

function Picture({ facts, width, height, time }: PictureProps<Backlog>) {
  const { points, crashed, restarted, took, speed } = facts;
  const { isForChild } = useEnvironment();
  const isWide = width > 500;
  const suffix = isForChild ? " seconds" : " s";
  const [columns, size, margin] = isWide ? [36, 16, 30] : [24, 13, 18];
  const [top, floor] = [0.1 * height + 8, 0.6 * height];
  const now = time / 1e6;
  const span = Math.max(MIN_SPAN, Math.round(now));
  const xOf = (seconds: number) => margin + ((width - 2 * margin) * seconds) / span;
  const unit = Math.max(1, Math.ceil(Math.max(...points.map(([, count]) => count)) / ROWS));
  const [pitch, row] = [(width - 2 * margin) / columns, (floor - top) / ROWS];
  const [wide, tall] = [pitch - 2, row - 2];
  const recovered = took === null ? now : (restarted ?? 0) + took;
  const envelopes = Array.from({ length: columns }, (_, column) => {
    const moment = (span * (column + 0.5)) / columns;
    // Events in transit aren't a backlog, so a pile takes the lower of two samples, and only until the recovery ends.
    const index = Math.min(
      points.length - 2,
      points.findLastIndex(([at]) => at <= moment),
    );
    const isBehind = crashed !== null && moment > crashed && moment <= recovered && index >= 0;
    const count = isBehind ? Math.min(...points.slice(index, index + 2).map(([, lag]) => lag)) : 0;
    return Array.from(
      { length: Math.round(count / unit) },
      (_none, i) =>
        `M${margin + pitch * column + 1} ${floor - row * (i + 1)} v${tall} h${wide} v${-tall} h${-wide} l${wide / 2} ${0.6 * tall} l${wide / 2} ${-0.6 * tall}`,
    ).join(" ");
  }).join(" ");
  const tick = span > 100 ? (isWide ? 120 : 240) : 6;
  const periods = [
    { from: crashed, to: restarted ?? now, hue: "bad" },
    { from: restarted, to: recovered, hue: "good" },
  ] as const;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <rect width={width} height={floor + 48} rx={12} style={{ fill: SCENERY.paper }} />
      {periods.map(
        ({ from, to, hue }) =>
          from !== null && (
            <rect
              key={hue}
              x={xOf(from)}
              y={top - 6}
              width={Math.max(0, xOf(to) - xOf(from))}
              height={floor - top + 6}
              style={{ fill: tint(hue, 0.14) }}
            />
          ),
      )}
      <path
        d={envelopes}
        strokeWidth={1.2}
        style={{ fill: tint("orange", 0.35), stroke: color("orange") }}
      />
      <path d={`M${margin} ${floor} H${width - margin}`} strokeWidth={3} style={{ stroke: EDGE }} />
      {Array.from({ length: Math.floor(span / tick) + 1 }, (_, i) => (
        <Text
          key={i}
          x={xOf(i * tick) - (isWide || i * tick < 0.95 * span ? 0 : 6)}
          y={floor + 14}
          text={
            span > 100
              ? `${(i * tick) / 60}${i > 0 ? " min" : ""}`
              : `${i * tick}${isForChild ? "" : " s"}`
          }
          size={isWide ? 15 : 13}
          weight={500}
        />
      ))}
      <Text
        x={width / 2}
        y={floor + 35}
        text={`Each envelope is ${unit === 1 ? "one event" : `${unit} events`}.`}
        size={isWide ? 15 : 13}
        hue="gray"
        weight={500}
      />
      {crashed !== null && (
        <Chip
          x={margin}
          y={top / 2}
          anchor="start"
          text={`Down for ${Math.round((restarted ?? now) - crashed)}${suffix}`}
          hue="bad"
          size={size}
        />
      )}
      {restarted !== null && (
        <Chip
          x={width - margin}
          y={top / 2}
          anchor="end"
          text={took === null ? "Still behind" : `Caught up in ${Math.round(took)}${suffix}`}
          hue={took === null ? "warning" : "good"}
          look="solid"
          size={size}
        />
      )}
      {restarted !== null && (took !== null || now > restarted + 13) && (
        <At x={0.8 * width} y={top + 2.4 * size}>
          <Verdict took={Math.round(took ?? Infinity)} size={size} />
        </At>
      )}
      <At x={isWide ? 240 : 128} y={(floor + 48 + height) / 2}>
        <Rates speed={speed} isWide={isWide} />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { points, speed }, isForChild }) =>
    `The backlog peaked at ${Math.max(...points.map(([, count]) => count))} events.${isForChild ? "" : ` The projection applies ${speed} per second.`}`,
  Picture,
} satisfies Drawing<Backlog>;
