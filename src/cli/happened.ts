/** `run --events --at 1.4s`: all that happened in a run, and what stood on the stage at a moment. */
import type { NodeId } from "../kernel/behavior.ts";
import type { Run } from "../kernel/run.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { printEvent, printTime, standingIn, type Standing } from "../sdk/view/run-text.ts";
import { parseDuration, printDuration, type Micros } from "../kernel/time.ts";
import type { EventId, TraceKind } from "../kernel/trace.ts";
import type { Flags } from "./flags.ts";
import { UsageError } from "./usage.ts";

/** What flags add to the JSON document of `run`. Times in simulated µs. */
export interface Happened {
  /** `--events`: every event, in the order of happening. */
  readonly trace?: readonly EventLine[];
  /** `--at`: what stood at each node then, and what was on its way. */
  readonly moments?: readonly Standing[];
}

interface EventLine {
  readonly id: EventId;
  readonly time: Micros;
  readonly kind: TraceKind;
  readonly node: NodeId | null;
  /** The event it happened because of; 0 for none. */
  readonly cause: EventId;
  readonly text: string;
}

/** @param run has been played to its end, and stands elsewhere afterwards. @throws UsageError */
export function happenedIn(flags: Flags, run: Run<LessonScenario>): Happened {
  const { scenario } = run;
  const end = run.time;
  const times = flags.many("at").map((text) => momentOf(text, end));
  return {
    ...(flags.has("events") && {
      trace: run.events(1, run.world.lastEvent).map((event): EventLine => {
        const { id, time, kind, node, cause } = event;
        return { id, time, kind, node, cause, text: printEvent(event, scenario) };
      }),
    }),
    ...(times.length > 0 && {
      moments: times.map((time) => {
        run.seek(time);
        return standingIn(run.world, scenario);
      }),
    }),
  };
}

function momentOf(text: string, end: Micros): Micros {
  const time = parseDuration(text);
  if (time === null) throw new UsageError(`--at “${text}” is no time; write 1.4s or 200ms`);
  if (time > end)
    throw new UsageError(`--at ${text} lies after the run's end, ${printDuration(end)}`);
  return time;
}

/** The same for people. */
export function printHappened({ trace = [], moments = [] }: Happened): string {
  const width = String(trace.at(-1)?.id ?? "").length;
  const lines = [
    ...trace.map(
      ({ id, time, text }) => `${String(id).padStart(width)}  ${printTime(time)}  ${text}`,
    ),
    ...moments.flatMap(({ time, nodes, messages }) => [
      `at ${printTime(time)}`,
      ...nodes.map(({ id, role, shown, timers }) =>
        `  ${id.padEnd(4)} ${[role, shown, ...timers].filter(Boolean).join("  ")}`.trimEnd(),
      ),
      ...messages.map((text) => `  on its way: ${text}`),
    ]),
  ];
  return lines.map((line) => `${line}\n`).join("");
}
