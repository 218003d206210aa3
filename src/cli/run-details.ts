/** Implements `--events` and `--at` for `run` and `replay`. */
import type { NodeId } from "../sim/behavior.ts";
import type { Run } from "../sim/run.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import {
  formatEvent,
  formatTime,
  summarizeWorld,
  type WorldSummary,
} from "../sdk/view/run-text.ts";
import { formatDuration, type Micros } from "../sim/time.ts";
import type { EventId, TraceEventType } from "../sim/trace.ts";
import type { DetailOptions } from "./options.ts";
import { UsageError } from "./usage.ts";

/** The fields that `--events` and `--at` add to the JSON output. Times are in simulated µs. */
export interface DetailsJson {
  readonly trace?: readonly EventJson[];
  readonly snapshots?: readonly SnapshotJson[];
}

interface EventJson {
  readonly id: EventId;
  readonly time: Micros;
  readonly type: string;
  readonly node: NodeId | null;
  /** The ID of the event that caused this one, or 0 if there is none. */
  readonly cause: EventId;
  readonly text: string;
}

interface SnapshotJson {
  readonly time: Micros;
  readonly nodes: readonly {
    readonly id: NodeId;
    readonly role: string;
    /** The text that the canvas shows on the node. */
    readonly display: string;
    readonly fields: readonly string[];
    readonly timers: readonly string[];
  }[];
  /** The messages in flight. */
  readonly messages: readonly string[];
}

/** The public name of each event type. */
const EVENT_TYPES: Readonly<Record<TraceEventType, string>> = {
  boot: "boot",
  send: "send",
  duplicate: "duplicate",
  deliver: "deliver",
  drop: "drop",
  held: "held",
  stalled: "stalled",
  retransmit: "retransmit",
  resent: "resent",
  timer: "timer",
  stateName: "state",
  persist: "persist",
  crash: "crash",
  restart: "restart",
  pause: "pause",
  resume: "resume",
  call: "call",
  return: "return",
  log: "log",
  intervention: "intervention",
  verdict: "verdict",
  remark: "annotation",
  error: "error",
};

/**
 * Collects the data that `--events` and `--at` ask for. As a side effect, it seeks the run to the last `--at` time.
 * @throws UsageError if a time is after the end of the run.
 */
export function detailsToJson(
  run: Run<LessonScenario>,
  { events, at = [] }: DetailOptions,
): DetailsJson {
  const { scenario } = run;
  const late = at.find((time) => time > run.time);
  if (late !== undefined)
    throw new UsageError(
      `--at ${formatDuration(late)} is after the end of the run (${formatDuration(run.time)})`,
    );
  return {
    ...(events && {
      trace: run.allEvents().map((event): EventJson => ({
        id: event.id,
        time: event.time,
        type: EVENT_TYPES[event.type],
        node: event.node,
        cause: event.cause,
        text: formatEvent(event, scenario),
      })),
    }),
    ...(at.length > 0 && {
      snapshots: at.map((time) => {
        run.seek(time);
        return snapshotToJson(summarizeWorld(run.world, scenario));
      }),
    }),
  };
}

function snapshotToJson(snapshot: WorldSummary): SnapshotJson {
  return {
    time: snapshot.time,
    nodes: snapshot.nodes.map((node) => ({
      id: node.id,
      role: node.role,
      display: node.shown,
      fields: node.fields,
      timers: node.timers,
    })),
    messages: snapshot.messages,
  };
}

/** Formats the details as text. */
export function formatDetails({ trace = [], snapshots = [] }: DetailsJson): string {
  const width = String(trace.at(-1)?.id ?? "").length;
  const lines = [
    ...trace.map(
      ({ id, time, text }) => `${String(id).padStart(width)}  ${formatTime(time)}  ${text}`,
    ),
    ...snapshots.flatMap(({ time, nodes, messages }) => [
      `at ${formatTime(time)}`,
      ...nodes.map(({ id, role, display, timers }) =>
        `  ${id.padEnd(4)} ${[role, display, ...timers].filter(Boolean).join("  ")}`.trimEnd(),
      ),
      ...messages.map((text) => `  in flight: ${text}`),
    ]),
  ];
  return lines.map((line) => `${line}\n`).join("");
}
