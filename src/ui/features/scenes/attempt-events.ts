/** Lists what happens in an attempt at an exercise: the events in its forecast, and the learner's moves. */
import type { Exercise } from "../../../lessons/catalog/lesson-scenes.ts";
import type { TraceRow } from "../../../worker/messages/frame.ts";
import type { Manifest } from "../../../worker/messages/manifest.ts";
import type { Move } from "../../store/exercise-retry.ts";

export interface ForecastEvent {
  /** The event's time, in simulated µs. */
  readonly at: number;
  /** Its place in the forecast, from 1. The list and the timeline both show it. */
  readonly number: number;
  readonly text: string;
  readonly state: "upcoming" | "happened" | "prevented";
}

/** Returns the state of each event in a forecast at `time`, in simulated µs. `happened` is from the attempt's status. */
export function forecastAt(
  forecast: NonNullable<Exercise["forecast"]>,
  happened: readonly boolean[],
  time: number,
): readonly ForecastEvent[] {
  return forecast.map(({ at, event, text }, i) => ({
    at,
    number: i + 1,
    text,
    state: happened[i] ? "happened" : time >= event.before ? "prevented" : "upcoming",
  }));
}

/** A forecast's times are rounded to the nearest ms, so an event has surely happened this many µs later. */
export const ROUNDING = 1_000;

const MESSAGE_VERBS: Readonly<Record<string, string>> = {
  drop: "dropped",
  duplicate: "duplicated",
  deliver: "hurried",
};

/**
 * Describes a move in the words of the exercise's own controls. Returns null if the run hasn't reached it yet. Labels
 * aren't quoted, because IDs in quotation marks don't get display names.
 */
export function describeMove(
  { text, event }: Move,
  { requests, timers }: Pick<Exercise, "requests" | "timers">,
  parameters: Manifest["parameters"],
  rows: readonly TraceRow[],
): string | null {
  const row = rows.findLast(({ id }) => id === event);
  if (!row) return null;
  const [verb = "", subject = "", detail] = text.split(" ");
  const label =
    requests?.find(({ line }) => line === text)?.label ??
    (verb === "fire" ? timers.find(({ timer }) => timer === detail)?.label : undefined);
  if (label !== undefined) return `${subject}: ${label}`;
  const parameter = verb === "set" ? parameters.find(({ id }) => id === subject) : undefined;
  const chosen = parameter?.values.find(({ value }) => value === detail)?.label ?? detail;
  if (parameter) return `You set ${parameter.label} to ${chosen}.`;
  const sent = rows.find(({ message, node }) => `m${message}` === subject && node !== null);
  if (sent && verb in MESSAGE_VERBS)
    return `You ${MESSAGE_VERBS[verb]} a message from ${sent.node} to ${sent.peer} (${sent.label}).`;
  const [, from, to] = /^cut (\w+)-(\w+)$/.exec(text) ?? [];
  if (from) return `You cut the link between ${from} and ${to}.`;
  // The event log's sentences can have bold markers, but this list is plain text.
  return row.expert.replaceAll("**", "");
}
