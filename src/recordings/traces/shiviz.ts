/**
 * Imports a ShiViz log (Beschastnikh et al. 2016). ShiViz parses each log with a user-supplied regular expression, but
 * this parser never runs untrusted expressions. An event is a line with a host name followed by its vector clock as
 * JSON. Its text follows the clock, or is on the previous or next line.
 */
import { MILLISECOND } from "../../sim/time.ts";
import { MAX_TEXT_LENGTH } from "../fields.ts";
import { MAX_NODES } from "../header.ts";
import { MAX_LINES } from "../read.ts";
import { RecordingError } from "../recording.ts";
import { namesFor } from "./names.ts";

interface Event {
  readonly host: string;
  readonly clock: ReadonlyMap<string, number>;
  readonly text: string;
  /** The event's 1-based line number in the log. */
  readonly line: number;
}

/**
 * The log has no timestamps, so each event is given a time this long after the latest event that happened before it.
 */
const STEP = 200 * MILLISECOND;
/** Lines with more characters than this aren't searched for a vector clock. */
const MAX_LINE_LENGTH = 10_000;

/** Converts a ShiViz log to the lines of a recording. Returns null if it has no vector clocks. @throws RecordingError */
export function fromShiviz(text: string): unknown[] | null {
  const { events, more } = firstExecution(eventsIn(text));
  if (events.length === 0) return null;
  const names = namesFor([...new Set(events.map(({ host }) => host))], "hosts");
  const byId = new Map(events.map((event) => [idOf(event.host, own(event)), event]));
  const times = new Map<Event, number>();
  const latest = new Map<string, Event>();
  const lines: unknown[] = [];
  // An event's clock is greater than those of its predecessors, so sorting by sum gives a valid causal order.
  const sums = new Map(
    events.map((event) => [event, [...event.clock.values()].reduce((a, b) => a + b)]),
  );
  for (const event of events.toSorted((a, b) => sums.get(a)! - sums.get(b)!)) {
    const before = latest.get(event.host);
    const senders = sendersOf(event, before, byId);
    const after = [...senders, ...(before ? [before] : [])];
    const wrong = after.find((earlier) => !knows(event, earlier));
    if (wrong)
      throw new RecordingError(event.line, `this clock contradicts that of line ${wrong.line}`);
    const time = STEP + Math.max(0, ...after.map((earlier) => times.get(earlier)!));
    const node = names.get(event.host);
    let cause: string | number | undefined = before?.line;
    for (const sender of senders) {
      const sent = times.get(sender)!;
      cause = `${sender.line}>${event.line}`;
      lines.push([
        sent,
        names.get(sender.host),
        node,
        time - sent,
        "message",
        null,
        cause,
        sender.line,
      ]);
    }
    lines.push({ time, kind: "note", node, text: event.text, id: event.line, cause });
    times.set(event, time);
    latest.set(event.host, event);
  }
  const header = {
    netsplit: "recording",
    version: 1,
    title: "A log with vector clocks",
    product: "ShiViz log",
    time: "order",
    nodes: [...names.values()],
    capture:
      "A message is drawn wherever a host’s vector clock advances for another host. Messages that carried no new information don’t show up in the clocks.",
    thinned: more ? "The log has several executions. This is the first." : "",
  };
  return [header, ...lines];
}

const own = ({ host, clock }: Event): number => clock.get(host)!;
const idOf = (host: string, count: number): string => `${count} ${host}`;

/** Returns whether `other` happened before `event` according to their clocks. */
function knows(event: Event, other: Event): boolean {
  return (
    own(event) > (other.clock.get(event.host) ?? 0) &&
    [...other.clock].every(([host, count]) => count <= (event.clock.get(host) ?? 0))
  );
}

/**
 * Returns the events on other hosts that sent a message to this event. They're inferred from the vector clock entries
 * that increased. If host C heard about host A only through host B, then only B counts as a sender.
 */
function sendersOf(
  event: Event,
  before: Event | undefined,
  byId: ReadonlyMap<string, Event>,
): Event[] {
  const news = [...event.clock].flatMap(([host, count]) => {
    if (host === event.host || count <= (before?.clock.get(host) ?? 0)) return [];
    const sender = byId.get(idOf(host, count));
    if (sender) return [sender];
    throw new RecordingError(
      event.line,
      `this clock counts event ${count} of ${host.slice(0, 60)}, which is not in the log`,
    );
  });
  return news.filter(
    (one) => !news.some((other) => other !== one && (other.clock.get(one.host) ?? 0) >= own(one)),
  );
}

/**
 * Returns the events of the first execution in a log that may hold several. A new execution begins when a host's own
 * vector clock entry restarts at 1.
 */
function firstExecution(all: readonly Event[]): { events: readonly Event[]; more: boolean } {
  const seen = new Map<string, Event>();
  for (const event of all) {
    const id = idOf(event.host, own(event));
    const same = seen.get(id);
    if (same && own(event) === 1) return { events: [...seen.values()], more: true };
    if (same) throw new RecordingError(event.line, `line ${same.line} has the same host and count`);
    if (seen.size === MAX_LINES)
      throw new RecordingError(event.line, `too many events; the limit is ${MAX_LINES}`);
    seen.set(id, event);
  }
  return { events: all, more: false };
}

function eventsIn(text: string): Event[] {
  const lines = text.split(/\r?\n/);
  const stamps = lines.map(stampOf);
  const first = stamps.findIndex((stamp) => stamp !== null);
  const above = lines[first - 1]?.trim() ?? "";
  const isAbove = above !== "" && !above.includes("(?<") && !/^\^?=+/.test(above);
  return stamps.flatMap((stamp, i) => {
    if (!stamp) return [];
    const adjacent = i + (isAbove ? -1 : 1);
    const description = stamp.rest || (stamps[adjacent] ? "" : lines[adjacent]?.trim()) || "event";
    return [
      {
        host: stamp.host,
        clock: stamp.clock,
        text: description.slice(0, MAX_TEXT_LENGTH),
        line: i + 1,
      },
    ];
  });
}

/** Parses a line's host, its clock, and the text after them. Returns null if the line has no clock. */
function stampOf(line: string): (Pick<Event, "host" | "clock"> & { rest: string }) | null {
  if (line.length > MAX_LINE_LENGTH) return null;
  const found = /\{\s*"[^{}]*\}/.exec(line);
  const clock = found && clockOf(found[0]);
  if (!clock) return null;
  // Find the host name. Of the names in the vector clock, it's the one that appears closest before the clock.
  const before = line.slice(0, found.index);
  const [host] = [...clock.keys()]
    .filter((name) => name !== "" && before.includes(name))
    .map((name) => ({ name, end: before.lastIndexOf(name) + name.length }))
    .sort((a, b) => b.end - a.end || b.name.length - a.name.length);
  const rest = line.slice(found.index + found[0].length).trim();
  return host ? { host: host.name, clock, rest } : null;
}

/** Parses a vector clock, omitting zero entries. Returns null if it's invalid. */
function clockOf(json: string): Map<string, number> | null {
  try {
    const counts = Object.entries(JSON.parse(json) as Record<string, unknown>);
    const isClock = counts.every(([, count]) => Number.isSafeInteger(count) && Number(count) >= 0);
    if (!isClock || counts.length > 4 * MAX_NODES) return null;
    return new Map(
      counts
        .map(([host, count]) => [host, Number(count)] as const)
        .filter(([, count]) => count > 0),
    );
  } catch {
    return null;
  }
}
