/** A whole shift on a time axis, with a bar for each job and a band wherever two jobs overlap. */
import type { Job } from "../../../../protocols/isolation/jobs.ts";
import type { Ward } from "../../../../protocols/isolation/ward.ts";
import { color, FAINT, Head, SCENERY, Text } from "../../kit/index.ts";
import { HUES } from "./Schedule.tsx";

/** The axis covers the final challenge's rounds, in seconds. */
export const [START, END] = [0.95, 5.35];
export const TICKS = [1, 2, 3, 4, 5];
const AXIS_HEIGHT = 18;
export const LABELS: Readonly<Record<string, string>> = {
  "icu-list": "list ICU",
  "icu-admit": "add Lee",
  "sign-off": "sign off",
};

interface TimetableProps {
  readonly doctors: Ward["doctors"];
  readonly jobs: readonly Job[];
  readonly time: number;
  readonly width: number;
  readonly height: number;
}

function wordsOf({ task, anomaly, isAborted }: Job, isNarrow: boolean): string {
  const label = LABELS[task] ?? task;
  if (isNarrow) return isAborted ? "abort" : label.replace(" ", "\n");
  const outcome = isAborted ? "aborted" : anomaly;
  return outcome ? `${label}\n${outcome}` : label;
}

export function Timetable({ doctors, jobs, time, width, height }: TimetableProps) {
  const isNarrow = width < 500;
  const left = isNarrow ? 30 : 84;
  const row = (height - AXIS_HEIGHT) / 2;
  const xOf = (seconds: number) =>
    left + ((width - left) * (Math.min(seconds, END) - START)) / (END - START);
  const yOf = (side: number) => AXIS_HEIGHT + (side + 0.5) * row - 1;
  const bars = jobs.map((job) => ({
    job,
    side: doctors.findIndex(({ id }) => id === job.by),
    from: xOf(job.from / 1e6),
    to: xOf(Math.max(job.from, job.to ?? time) / 1e6),
  }));
  const overlaps = bars
    .flatMap((a) =>
      bars
        .filter((b) => a.side < b.side)
        .map((b) => ({ from: Math.max(a.from, b.from), to: Math.min(a.to, b.to) })),
    )
    .filter(({ from, to }) => from < to);
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.paper }} />
      {overlaps.map(({ from, to }) => (
        <rect
          key={from}
          x={from}
          y={AXIS_HEIGHT}
          width={to - from}
          height={2 * row}
          opacity={0.7}
          style={{ fill: SCENERY.sun }}
        />
      ))}
      {TICKS.map((tick) => (
        <g key={tick}>
          <path
            d={`M${xOf(tick)} ${AXIS_HEIGHT} V${height}`}
            strokeWidth={1}
            style={{ stroke: FAINT }}
          />
          <Text x={xOf(tick)} y={9} text={`${tick} s`} size={13} />
        </g>
      ))}
      {doctors.map(({ id }, side) => (
        <g key={id}>
          <Head
            id={id}
            mood="neutral"
            x={isNarrow ? 15 : 22}
            y={yOf(side)}
            size={isNarrow ? 22 : 28}
          />
          {!isNarrow && <Text x={59} y={yOf(side)} text={id} hue={HUES[side]} size={15} />}
        </g>
      ))}
      {bars.map(({ job, side, from, to }) => {
        const hue = job.anomaly ? "bad" : job.isAborted ? "gray" : HUES[side]!;
        return (
          <g key={`${job.by} ${job.number}`}>
            <rect
              x={from}
              y={yOf(side) - 0.45 * row}
              width={to - from}
              height={0.9 * row}
              rx={5}
              strokeWidth={1.5}
              style={{ fill: color(hue), fillOpacity: 0.22, stroke: color(hue) }}
            />
            <Text
              x={from + (isNarrow ? 2.5 : 4)}
              y={yOf(side)}
              anchor="start"
              text={wordsOf(job, isNarrow)}
              size={13}
            />
          </g>
        );
      })}
    </>
  );
}
