/**
 * Describes a counterexample step by step: the interventions, the key events that led to the violation, and the
 * violation itself. Events outside the violation's causal past (Lamport 1978) are omitted.
 */
import type { MessageId, Script } from "../sim/intervention.ts";
import { Run } from "../sim/run.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { formatIntervention } from "../sim/script-text.ts";
import { parseScript } from "../sim/script.ts";
import type { EventId, TraceEvent } from "../sim/trace.ts";
import { scriptSchemaOf } from "../sim/script-schema.ts";
import { FAULT } from "../search/request.ts";
import { HappenedBefore, ITSELF, PAST } from "./messages/happened-before.ts";
import type { TraceRow } from "./messages/frame.ts";
import type { Story, StoryStep } from "./messages/searching.ts";
import { describeIntervention } from "./describe-intervention.ts";
import { Rows } from "./rows.ts";
import { describeIfChanged } from "./messages/parameters.ts";

/**
 * The most events to list in a description, not counting interventions. Minor events are dropped first, oldest first.
 */
const MAX_STEPS = 14;

/**
 * Replays a script and returns the steps that lead to its violation, or null if the violation doesn't occur.
 * @param monitor The ID of the violated monitor, or {@link FAULT} if protocol code throws.
 */
export function describeCounterexample(
  lesson: LessonScenario,
  text: string,
  monitor: string,
): Story | null {
  const script = parseScript(text, scriptSchemaOf(lesson));
  const run = new Run(lesson, script);
  run.seek(script.until ?? 0);
  const { scenario } = run;
  const rows = new Rows(scenario);
  const events = run.events(1, run.trace.last);
  const verdict = events.findLast((event) => isFailure(event, monitor));
  if (!verdict) return null;
  const traceRows = events.map((event) => rows.row(event));
  const evidence = findEvidence(
    traceRows,
    verdict.type === "verdict" ? (verdict.data.result.events ?? []) : [],
  );
  const past = causesOf(traceRows, [verdict.id, ...evidence]);
  const kept = shortened(
    traceRows.filter(
      (row) =>
        row.id < verdict.id &&
        row.type !== "verdict" &&
        !isIntervention(row.type) &&
        (evidence.has(row.id) || (isKeyEvent(row) && past(row.id))),
    ),
    evidence,
  );
  const names = namesOf(events, rows);
  const steps = events.flatMap((event, i): StoryStep[] => {
    const row = traceRows[i]!;
    if (event.type === "intervention" && row.type !== "initial" && event.id < verdict.id) {
      return [
        {
          type: "intervention",
          event: event.id,
          at: event.time,
          line: formatIntervention(event.data.what),
          ...describeIntervention(event.data.what, scenario, names),
        },
      ];
    }
    return kept.has(row) ? [step(evidence.has(row.id) ? "proof" : "turn", row)] : [];
  });
  return {
    settings: settingsOf(scenario, script),
    steps: [...steps, step("break", traceRows[events.indexOf(verdict)]!)],
  };
}

function settingsOf({ parameters, rules }: LessonScenario, script: Script): readonly string[] {
  return [
    ...parameters.flatMap((parameter) =>
      describeIfChanged(parameter, script.parameters[parameter.id]),
    ),
    ...rules.filter(({ id }) => script.rules[id] === false).map(({ label }) => `without ${label}`),
  ];
}

function isFailure(event: TraceEvent, monitor: string): boolean {
  if (monitor === FAULT) return event.type === "error";
  return (
    event.type === "verdict" &&
    event.data.monitor === monitor &&
    event.data.result.verdict === "violated"
  );
}

/**
 * Returns whether an event is important enough to list in the description. Low-level events, client responses, and
 * annotations aren't.
 */
function isKeyEvent({ weight, type }: TraceRow): boolean {
  return weight !== "detail" && type !== "return" && type !== "remark";
}

/**
 * Whether an event is an intervention or its direct effect, such as a crash. Interventions are described separately.
 */
function isIntervention(kind: TraceRow["type"]): boolean {
  return ["intervention", "crash", "restart", "pause", "resume"].includes(kind);
}

function step(kind: StoryStep["type"], row: TraceRow): StoryStep {
  const { id, time, eli5, expert, source } = row;
  return {
    type: kind,
    event: id,
    at: time,
    eli5,
    expert,
    ...(source === undefined ? {} : { source }),
  };
}

/**
 * Returns the events to show as evidence of the violation. A low-level event, such as a state change, is replaced by a
 * notable log event from the same node and time, because that's easier to understand.
 */
function findEvidence(rows: readonly TraceRow[], events: readonly EventId[]): ReadonlySet<EventId> {
  return new Set(
    events.map((id) => {
      const row = rows.find((candidate) => candidate.id === id);
      if (row?.weight !== "detail") return id;
      const logRow = rows.find(
        (candidate) =>
          candidate.id > id &&
          candidate.type === "log" &&
          candidate.weight !== "detail" &&
          candidate.node === row.node &&
          candidate.time === row.time,
      );
      return logRow?.id ?? id;
    }),
  );
}

/** Keeps the `MAX_STEPS` most important events. Evidence of the violation is always kept, even beyond that limit. */
function shortened(
  rows: readonly TraceRow[],
  evidence: ReadonlySet<EventId>,
): ReadonlySet<TraceRow> {
  const priority = (row: TraceRow): number =>
    evidence.has(row.id) ? 2 : row.weight === "turn" ? 1 : 0;
  const best = rows.toSorted((a, b) => priority(b) - priority(a) || b.id - a.id);
  return new Set(best.filter((row, i) => i < MAX_STEPS || evidence.has(row.id)));
}

/** Returns a function that tests whether an event is one of `events` or happened before one of them. */
function causesOf(rows: readonly TraceRow[], events: readonly EventId[]): (id: EventId) => boolean {
  const order = new HappenedBefore();
  for (const row of rows) order.push(row);
  const cones = events.map((event) => order.cone(order.indexOf(event)).sides);
  return (id) => {
    const at = order.indexOf(id);
    return cones.some((sides) => sides[at] === PAST || sides[at] === ITSELF);
  };
}

/** Returns a function that names a message by its sender, label, and recipient. */
function namesOf(events: readonly TraceEvent[], rows: Rows): (message: MessageId) => string {
  const names = new Map<MessageId, string>();
  for (const event of events) {
    if (event.type !== "send" && event.type !== "duplicate") continue;
    const { label } = rows.messageView(event.node ?? "", event.data.message);
    names.set(event.message, `${event.node ?? ""}’s “${label}” to ${event.peer ?? ""}`);
  }
  return (message) => names.get(message) ?? `m${message}`;
}
