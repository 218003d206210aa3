/** The week's jobs before they run. The learner drags Bob's jobs under Ann's, and sees which ones overlap. */
import type { Ward } from "../../../../protocols/isolation/ward.ts";
import {
  At,
  Chip,
  color,
  Emblem,
  FAINT,
  Handle,
  Head,
  Person,
  SCENERY,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { LevelSign } from "./LevelSign.tsx";
import { HUES } from "./Schedule.tsx";
import { END, LABELS, START, TICKS } from "./Timetable.tsx";

/** Each task's emblem, and the anomaly that it risks. Tasks with the same emblem use the same data. */
const TASKS: Readonly<Record<string, readonly [emblem: string, risk: string]>> = {
  admit: ["pot-of-food", "lost update"],
  "icu-admit": ["hospital", "phantom"],
  "icu-list": ["hospital", "phantom"],
  "sign-off": ["house", "write skew"],
};

interface PlannerProps {
  readonly level: string;
  readonly week: NonNullable<Ward["week"]>;
  readonly width: number;
  readonly height: number;
}

export function describeWeek({ ann, allows }: PlannerProps["week"]): string {
  const days = ann.map(
    ({ day, jobs }) =>
      `${day}: ${jobs.map(({ task, at }) => `${LABELS[task] ?? task} at ${at} s`).join(", ")}`,
  );
  return `This level allows ${allows.join(", ")}. Ann’s jobs are on ${days.join("; ")}.`;
}

export function Planner({ level, week, width, height }: PlannerProps) {
  const [, order = 0, departure = 0] = useEnvironment().plan ?? [];
  const { ann, admissions, departures, duration, allows } = week;
  const isNarrow = width < 500;
  const [left, top, size] = isNarrow ? [38, 98, 13] : [96, 132, 16];
  const row = (height - top - 68) / (ann.length + 1);
  const xOf = (seconds: number) => left + ((width - left) * (seconds - START)) / (END - START);
  const yOf = (i: number) => top + 24 + (i + 0.5) * row;
  const middleOf = (at: number) => xOf(at + duration / 2);
  const bar = xOf(duration) - xOf(0);
  const bob = [
    { task: "admit", at: admissions[order]! },
    { task: "icu-list", at: admissions[1 - order]! },
    { task: "sign-off", at: departures[departure]! },
  ];
  const rows = [...ann, { day: null, jobs: bob }];
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.sky }} />
      {!isNarrow &&
        ["ann", "bob"].map((id, side) => (
          <At key={id} x={side === 0 ? 62 : width - 62} y={58}>
            <Person id={id} size={88} shirt={HUES[side]} />
            <Chip y={50} text={id} hue={HUES[side]} look="solid" size={15} />
          </At>
        ))}
      <At x={width / 2} y={isNarrow ? 5 : 14}>
        <LevelSign level={level} />
      </At>
      {bob.map(({ task }, i) => {
        const [emblem, risk] = TASKS[task]!;
        const isAllowed = allows.includes(risk);
        return (
          <At key={task} x={width / 2 + (i - 1) * 9.4 * size} y={0.75 * top}>
            <Emblem name={emblem} x={-3.4 * size} size={2 * size} />
            <Chip
              x={-2.2 * size}
              anchor="start"
              text={`${isAllowed ? "allows" : "stops"}\n${risk}`}
              hue={isAllowed ? "bad" : "good"}
              size={size}
            />
          </At>
        );
      })}
      <rect y={top} width={width} height={height - top} style={{ fill: SCENERY.paper }} />
      <rect
        y={yOf(ann.length - 0.5)}
        width={width}
        height={row + 44}
        style={{ fill: tint(HUES[1]!, 0.1) }}
      />
      {TICKS.map((tick) => (
        <Text key={tick} x={xOf(tick)} y={top + 12} text={`${tick} s`} size={13} />
      ))}
      {bob.map(({ task, at }) => (
        <At key={task} x={xOf(at)} y={yOf(-0.5)}>
          <rect width={bar} height={ann.length * row} style={{ fill: tint(HUES[1]!, 0.1) }} />
        </At>
      ))}
      {rows.map(({ day, jobs }, i) => {
        const hue = HUES[day ? 0 : 1]!;
        return (
          <At key={i} y={yOf(i)}>
            <path d={`M0 ${-row / 2} H${width}`} style={{ stroke: FAINT }} />
            <Head
              id={day ? "ann" : "bob"}
              mood="neutral"
              x={left / 2}
              y={-0.18 * row}
              size={0.44 * row}
            />
            <Text
              x={left / 2}
              y={0.3 * row}
              text={isNarrow ? (day?.slice(0, 3) ?? "bob") : (day ?? "Every day")}
              size={isNarrow ? 13 : 15}
              hue={hue}
            />
            {jobs.map((job) => {
              const label = LABELS[job.task] ?? job.task;
              return (
                <At key={job.task} x={middleOf(job.at)}>
                  <rect
                    x={-bar / 2}
                    y={4 - row / 2}
                    width={bar}
                    height={row - 8}
                    rx={8}
                    strokeWidth={2}
                    style={{ fill: tint(hue, 0.25), stroke: color(hue) }}
                  />
                  {!isNarrow && <Emblem name={TASKS[job.task]![0]} y={-10} size={30} />}
                  <Text
                    y={isNarrow ? 0 : 16}
                    text={isNarrow ? label.replace(" ", "\n") : label}
                    size={size}
                  />
                </At>
              );
            })}
          </At>
        );
      })}
      <Handle setting="admission" at={(i) => [middleOf(admissions[i]!), height - 34]} />
      <Handle setting="departure" at={(i) => [middleOf(departures[i]!), height - 34]} />
      <Text
        x={xOf(admissions[1]!)}
        y={height - 11}
        text={`First job: ${order === 0 ? "admit" : "list ICU"}`}
        size={size}
      />
      <Text
        x={middleOf(departures[2]!)}
        y={height - 11}
        text={`Sign off at ${departures[departure]} s`}
        size={size}
      />
    </>
  );
}
