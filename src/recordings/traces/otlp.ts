/**
 * Imports OpenTelemetry spans in OTLP JSON, as one document or as one per line (the Collector's file exporter format).
 * Each service becomes a node and each span an operation. A span whose parent is in another service also gets a request
 * and a response.
 */
import * as v from "valibot";
import { plural } from "../../sim/text/plural.ts";
import {
  count,
  INVALID_JSON,
  isObject,
  MAX_TEXT_LENGTH,
  MAX_WORD_LENGTH,
  optionalText,
  parseLine,
  requiredText,
} from "../fields.ts";
import { MAX_LINES } from "../read.ts";
import { RecordingError } from "../recording.ts";
import { namesFor } from "./names.ts";

/** A parsed span. Times are µs since the Unix epoch. */
interface Span {
  readonly id: string;
  readonly parent: string;
  readonly service: string;
  readonly name: string;
  readonly kind: number;
  readonly start: number;
  readonly end: number;
  /** The error message, or null if the span's status isn't an error. */
  readonly error: string | null;
  readonly events: readonly { readonly time: number; readonly name: string }[];
  readonly line: number;
}

/** Values of the `SpanKind` and `StatusCode` enums in OTLP's trace.proto. */
const [CLIENT, PRODUCER, CONSUMER] = [3, 4, 5];
const ERROR = 2;

/** Converts OTLP JSON to the lines of a recording. @throws RecordingError */
export function fromOtlp(text: string): unknown[] {
  const spans = documentsIn(text).flatMap(spansIn);
  if (spans.length === 0) throw new RecordingError(0, "the file has no spans");
  if (spans.length > MAX_LINES)
    throw new RecordingError(0, `the file has ${spans.length} spans; the limit is ${MAX_LINES}`);
  const names = namesFor(
    [...new Set(spans.toSorted((a, b) => a.start - b.start).map(({ service }) => service))],
    "services",
  );
  const zero = Math.min(...spans.map(({ start }) => start));
  const lines: unknown[] = [];
  let moved = 0;
  const placed = new Map<string, Span>();
  for (const recorded of parentsFirst(spans)) {
    const parent = placed.get(recorded.parent);
    // Correct for clock skew between hosts, because a span can't start before its parent.
    const shift = Math.max(0, (parent ? parent.start + zero : 0) - recorded.start);
    if (shift > 0) moved++;
    const span = shifted(recorded, shift - zero);
    placed.set(span.id, span);
    lines.push(...linesOf(span, parent, names));
  }
  const header = {
    netsplit: "recording",
    version: 1,
    title: (placed.values().next().value?.name ?? "").slice(0, MAX_WORD_LENGTH),
    product: "OpenTelemetry spans",
    model: "none",
    nodes: [...names.values()],
    capture: `Each span is a bar at its service. A request is drawn from the start of a client span to the start of its child in another service, and the response from end to end.${
      moved === 0
        ? ""
        : plural(
            moved,
            " One span began before its parent, and was moved to its parent’s start.",
            " {n} spans began before their parents, and were moved to their parents’ start.",
          )
    }`,
  };
  return [header, ...lines];
}

function shifted(span: Span, by: number): Span {
  const events = span.events.map((event) => ({
    ...event,
    time: Math.max(span.start, event.time) + by,
  }));
  return { ...span, start: span.start + by, end: span.end + by, events };
}

function linesOf(
  span: Span,
  parent: Span | undefined,
  names: ReadonlyMap<string, string>,
): unknown[] {
  const { id, name, start, end, error } = span;
  const node = names.get(span.service);
  const caller = parent && parent.service !== span.service ? names.get(parent.service) : undefined;
  const own = [
    {
      ...{ time: start, kind: "operation", client: node, f: name, took: end - start, id },
      ...(error === null ? { outcome: "ok" } : { outcome: "fail", error }),
      cause: caller === undefined ? parent?.id : `>${id}`,
    },
    ...span.events.map(({ time, name: text }) => ({ time, kind: "note", node, text, cause: id })),
  ];
  if (!parent || caller === undefined) return own;
  // A client or producer span starts when it sends the request. For other kinds of parent span, the send time is
  // unknown.
  const sent = parent.kind === CLIENT || parent.kind === PRODUCER ? parent.start : start;
  const request = [sent, caller, node, start - sent, name, null, `>${id}`, parent.id];
  if (parent.kind === PRODUCER || span.kind === CONSUMER) return [request, ...own];
  const took = parent.kind === CLIENT ? Math.max(0, parent.end - end - 1) : 0;
  const response = [end, node, caller, took, error === null ? "response" : "error", null, null, id];
  return [request, ...own, response];
}

/** Sorts spans so that parents precede their children. A span whose parent isn't in the file is a root. */
function parentsFirst(spans: readonly Span[]): Span[] {
  const children = new Map<string, Span[]>();
  for (const { id, line } of spans) {
    if (children.has(id))
      throw new RecordingError(line, "two spans have the same trace ID and span ID");
    children.set(id, []);
  }
  const order: Span[] = [];
  for (const span of spans.toSorted((a, b) => a.start - b.start))
    (children.get(span.parent) ?? order).push(span);
  for (const { id } of order) order.push(...children.get(id)!);
  const reached = new Set(order);
  const left = spans.find((span) => !reached.has(span));
  if (left) throw new RecordingError(left.line, `the parents of “${left.name}” form a cycle`);
  return order;
}

interface Document {
  readonly json: unknown;
  readonly line: number;
}

function documentsIn(text: string): Document[] {
  const whole = parsed(text);
  if (whole !== undefined) return [{ json: whole, line: 1 }];
  return text.split("\n").flatMap((line, i) => {
    if (line.trim() === "") return [];
    const json = parsed(line);
    if (json !== undefined) return [{ json, line: i + 1 }];
    throw new RecordingError(i + 1, INVALID_JSON);
  });
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** A schema for an optional object. Exporters omit empty objects, so anything that isn't an object is read as `{}`. */
function lenientObject<const Entries extends v.ObjectEntries>(entries: Entries) {
  const orEmpty = v.transform((input: unknown): unknown => (isObject(input) ? input : {}));
  return v.optional(v.pipe(v.unknown(), orEmpty, v.object(entries)), {});
}

/** A schema for an optional list of objects. Anything that isn't a list is read as `[]`. */
function lenientList<const Entries extends v.ObjectEntries>(entries: Entries) {
  const orEmpty = v.transform((input: unknown): unknown => (Array.isArray(input) ? input : []));
  return v.optional(v.pipe(v.unknown(), orEmpty, v.array(lenientObject(entries))), []);
}

/** A schema for a label. It truncates a long label, and replaces a missing or empty one with `fallback`. */
function label(maxLength: number, fallback = "unnamed") {
  const truncate = v.transform((text: string) => text.slice(0, maxLength));
  return v.fallback(v.pipe(v.string(), v.nonEmpty(), truncate), fallback);
}

const TIMESTAMP_MESSAGE = "must be a timestamp in nanoseconds";

/** Converts nanoseconds since 1970, written as a string or a number, to µs. */
const TIMESTAMP = v.pipe(
  v.union([v.string(), v.number()], TIMESTAMP_MESSAGE),
  v.transform(String),
  v.regex(/^\d{1,19}$/, TIMESTAMP_MESSAGE),
  v.transform((digits) => Number(digits.slice(0, -3))),
);

const SPANS = lenientList({
  traceId: requiredText(),
  spanId: requiredText(),
  parentSpanId: optionalText(MAX_WORD_LENGTH),
  name: label(MAX_WORD_LENGTH),
  kind: v.nullish(count, 0),
  startTimeUnixNano: TIMESTAMP,
  endTimeUnixNano: TIMESTAMP,
  status: lenientObject({ code: v.nullish(count), message: label(MAX_TEXT_LENGTH, "error") }),
  events: lenientList({ timeUnixNano: TIMESTAMP, name: label(MAX_TEXT_LENGTH) }),
});

const DOCUMENT = lenientObject({
  resourceSpans: lenientList({
    resource: lenientObject({
      attributes: lenientList({ key: v.optional(v.unknown()), value: v.optional(v.unknown()) }),
    }),
    scopeSpans: lenientList({ spans: SPANS }),
  }),
});

const SERVICE_NAME = lenientObject({ stringValue: optionalText() });

function spansIn({ json, line }: Document): Span[] {
  return parseLine(DOCUMENT, json, line).resourceSpans.flatMap(({ resource, scopeSpans }) => {
    const attribute = resource.attributes.find(({ key }) => key === "service.name");
    const service = parseLine(SERVICE_NAME, attribute?.value, line).stringValue || "unknown";
    return scopeSpans.flatMap(({ spans }) => spans).map((span) => toSpan(span, service, line));
  });
}

function toSpan(span: v.InferOutput<typeof SPANS>[number], service: string, line: number): Span {
  const { traceId, name, startTimeUnixNano: start, endTimeUnixNano: end } = span;
  if (end < start) throw new RecordingError(line, `the span “${name}” ends before it starts`);
  return {
    id: `${traceId} ${span.spanId}`,
    parent: `${traceId} ${span.parentSpanId}`,
    service,
    name,
    start,
    end,
    line,
    kind: span.kind,
    error: span.status.code === ERROR ? span.status.message : null,
    events: span.events.map((event) => ({ time: event.timeUnixNano, name: event.name })),
  };
}
