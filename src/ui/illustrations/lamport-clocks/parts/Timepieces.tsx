/** The two ways to tell time: a wall clock and a counter. */
import { color, EDGE, SCENERY, SURFACE, Text, useEnvironment, type Hue } from "../../kit/index.ts";

/** A tenth of a second, in µs. The child's story shows it as a minute. */
const TENTH = 100_000;

/** Formats a clock's reading, which is in µs. In the child's story, 1 s is three o'clock. */
export function formatReading(reading: number, isForChild: boolean): string {
  const tenths = Math.floor(reading / TENTH);
  if (!isForChild) return `${(tenths / 10).toFixed(1)} s`;
  const minutes = 170 + tenths;
  return `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, "0")}`;
}

/** Draws an alarm clock whose hand goes around every two seconds. A child's clock shows hours and minutes. */
export function AlarmClock({ reading, hue }: { readonly reading: number; readonly hue: Hue }) {
  const { isForChild } = useEnvironment();
  const angle = isForChild ? 6 * (reading / TENTH - 10) : (18 * reading) / TENTH;
  return (
    <g strokeWidth={2.2} style={{ fill: color(hue), stroke: EDGE }}>
      <circle cx={-15} cy={-19} r={8} />
      <circle cx={15} cy={-19} r={8} />
      <path d="M-12 18 l-5 8 M12 18 l5 8" />
      <circle r={22} style={{ fill: SURFACE }} />
      <path d="M0 -19 v3 M19 0 h-3 M0 19 v-3 M-19 0 h3" />
      <path d="M0 2 V-14" strokeWidth={3.5} transform={`rotate(${angle})`} />
      {isForChild && <path d="M0 0 H9" strokeWidth={3.5} />}
    </g>
  );
}

/** Draws a handheld tally counter. */
export function Counter({ text, hue }: { readonly text: string; readonly hue: Hue }) {
  return (
    <>
      <g strokeWidth={2.2} style={{ fill: SCENERY.metal, stroke: EDGE }}>
        <path d="M-4 -22 v-8 h8 v8" />
        <rect x={-10} y={-35} width={20} height={7} rx={3} style={{ fill: color(hue) }} />
        <circle r={26} />
        <rect x={-18} y={-15} width={36} height={30} rx={5} style={{ fill: SURFACE }} />
      </g>
      <Text text={text} size={24} weight={800} hue={hue} />
    </>
  );
}
