/** Parses a recording. The text is untrusted, so every size is limited and nothing in it is executed. */
import * as v from "valibot";
import { QUERIES } from "../checker/operation.ts";
import type { Intervention } from "../sim/intervention.ts";
import { parseActions, ScriptError } from "../sim/script.ts";
import { MAX_TIME, type Micros } from "../sim/time.ts";
import { unknownWord } from "../sim/suggest.ts";
import {
  anyValue,
  count,
  INVALID_JSON,
  isObject,
  MAX_TEXT_LENGTH,
  MAX_WORD_LENGTH,
  micros,
  oneOf,
  optionalText,
  parseLine,
  requiredText,
} from "./fields.ts";
import { readHeader } from "./header.ts";
import { RecordingError, type Entry, type Header, type Recording } from "./recording.ts";

/** The maximum size of a recording file, in characters. */
export const MAX_FILE_LENGTH = 5_000_000;
export const MAX_LINES = 20_000;
const MAX_INTERVENTIONS = 1_000;

/** A recording stores each message as a JSON array. These are the names of the array's elements, in order. */
const MESSAGE_FIELDS = ["time", "from", "to", "took", "type", "term", "id", "cause"];

const COMMON = v.object({
  time: micros,
  id: v.nullish(anyValue, null),
  cause: v.nullish(anyValue, null),
});
const KIND = v.object({ kind: oneOf(["mode", "note", "operation", "intervention"], "kind") });

/** Creates a schema for each kind of line. `names` lists the recording's nodes and clients. */
function createSchemas(names: readonly string[]) {
  const node = oneOf(names, "node");
  const took = v.nullish(micros, null);
  const term = v.nullish(count, null);
  const typeName = requiredText();
  const type = v.lazy((input) => (typeof input === "number" ? count : typeName));
  return {
    names,
    message: v.object({ from: node, to: node, type, took, term }),
    stateChange: v.object({ mode: requiredText(), term, detail: optionalText(), node }),
    log: v.object({ text: requiredText(MAX_TEXT_LENGTH), node }),
    operation: v.object({
      outcome: oneOf(["ok", "fail", "unknown"], "outcome"),
      took,
      f: requiredText(),
      key: optionalText(MAX_WORD_LENGTH),
      value: v.optional(anyValue),
      client: node,
      result: v.optional(anyValue),
      error: optionalText(),
    }),
    intervention: v.object({ what: requiredText(MAX_TEXT_LENGTH) }),
  };
}

/**
 * One line of a recording, parsed but not yet validated. A message's array has already been converted to named fields.
 */
interface RawLine {
  readonly json: Readonly<Record<string, unknown>>;
  readonly line: number;
  readonly isMessage: boolean;
}

/** A parsed entry whose `cause` ID hasn't been resolved to a line number yet. `id` and `cause` are null if absent. */
interface UnlinkedEntry {
  readonly entry: Entry;
  readonly id: unknown;
  readonly cause: unknown;
}

/** Parses a recording's text. @throws RecordingError for the first problem, with its line number if it has one. */
export function readRecording(text: string): Recording {
  const lines = splitLines(text);
  const first = lines.findIndex((line) => line.trim() !== "");
  if (first < 0) throw new RecordingError(0, "the recording is empty");
  const { header, minDuration } = readHeader(parseJson(lines[first]!, first + 1).json, first + 1);
  const schemas = createSchemas([...header.nodes, ...header.clients.keys()]);
  const unlinked = lines.flatMap((line, i): UnlinkedEntry[] => {
    if (i <= first || line.trim() === "") return [];
    const raw = parseJson(line, i + 1);
    const common = parseLine(COMMON, raw.json, raw.line);
    const entry = readEntry(raw, common.time, header, schemas);
    if (endOf(entry) > MAX_TIME)
      throw new RecordingError(raw.line, "this ends more than one day after the recording starts");
    return [{ entry, id: common.id, cause: common.cause }];
  });
  const excess = unlinked.filter(({ entry }) => entry.kind === "intervention")[MAX_INTERVENTIONS];
  if (excess)
    throw new RecordingError(excess.entry.line, `more than ${MAX_INTERVENTIONS} interventions`);
  const entries = linkCauses(unlinked).sort((a, b) => a.time - b.time || a.line - b.line);
  const duration = entries.reduce((end, entry) => Math.max(end, endOf(entry)), minDuration);
  return { header, entries, duration };
}

/** @throws RecordingError if the text is too long to parse. */
function checkSize(text: string): void {
  if (text.length > MAX_FILE_LENGTH)
    throw new RecordingError(
      0,
      `the file has ${text.length} characters; the limit is ${MAX_FILE_LENGTH}`,
    );
}

function splitLines(text: string): string[] {
  checkSize(text);
  const lines = text
    .replace(/^\uFEFF/, "")
    .trimEnd()
    .split(/\r?\n/, MAX_LINES + 1);
  if (lines.length > MAX_LINES)
    throw new RecordingError(lines.length, `too many lines; the limit is ${MAX_LINES}`);
  return lines;
}

function parseJson(text: string, line: number): RawLine {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    throw new RecordingError(line, INVALID_JSON);
  }
  if (isObject(json)) return { json, line, isMessage: false };
  if (!Array.isArray(json) || json.length < 5)
    throw new RecordingError(
      line,
      "expected an object, or a message like [time, from, to, took, type]",
    );
  const elements: readonly unknown[] = json;
  const named = Object.fromEntries(MESSAGE_FIELDS.map((name, i) => [name, elements[i]]));
  return { json: named, line, isMessage: true };
}

function readEntry(
  { json, line, isMessage }: RawLine,
  time: Micros,
  header: Header,
  schemas: ReturnType<typeof createSchemas>,
): Entry {
  const common = { time, line, cause: 0 };
  if (isMessage) {
    const { from, to, took, type, term } = parseLine(schemas.message, json, line);
    if (from === to) throw new RecordingError(line, `${from} cannot send a message to itself`);
    return { kind: "message", ...common, from, to, took, type, term };
  }
  switch (parseLine(KIND, json, line).kind) {
    case "mode": {
      const fields = parseLine(schemas.stateChange, json, line);
      const { node, term, detail } = fields;
      return { kind: "mode", ...common, node, mode: fields.mode, term, detail };
    }
    case "note": {
      const { node, text } = parseLine(schemas.log, json, line);
      return { kind: "note", ...common, node, text };
    }
    case "operation": {
      const { client, f, key, value, result, took, outcome, error } = parseLine(
        schemas.operation,
        json,
        line,
      );
      if (outcome !== "unknown" && took === null)
        throw new RecordingError(line, `an operation with outcome “${outcome}” needs “took”`);
      // For an operation that takes no argument, such as a read, `value` holds the result.
      const isQuery = QUERIES.has(f) || value === undefined;
      return {
        kind: "operation",
        ...common,
        client,
        operation: { f, ...(key !== "" && { key }), ...(!isQuery && { value }) },
        took,
        outcome,
        answer: result ?? (isQuery ? value : undefined),
        error,
      };
    }
    case "intervention": {
      const text = parseLine(schemas.intervention, json, line).what.trim();
      return {
        kind: "intervention",
        ...common,
        what: readFault(text, line, header, schemas.names),
      };
    }
  }
}

/** The script commands that can be applied to a real system's processes and network. */
const FAULTS: readonly string[] = [
  "crash",
  "restart",
  "pause",
  "resume",
  "cut",
  "partition",
  "stall",
  "heal",
  "latency",
  "loss",
  "isolate",
];

function readFault(
  text: string,
  line: number,
  { nodes }: Header,
  names: readonly string[],
): Intervention {
  const [verb = "", who = "", ...rest] = text.split(/\s+/);
  if (!FAULTS.includes(verb)) throw new RecordingError(line, unknownWord("fault", verb, FAULTS));
  if (/[;\n]/.test(text))
    throw new RecordingError(line, "an action must be a single script command");
  if (verb === "heal" && names.includes(who)) return { type: "heal", link: null };
  const others = nodes.filter((node) => node !== who).join(" ");
  const action = verb === "isolate" ? `partition ${who} ${rest.join(" ")} | ${others}` : text;
  try {
    const { what } = parseActions(action, undefined, 0)[0]!;
    const unknown = namedIn(what).find((name) => !names.includes(name));
    if (unknown !== undefined) throw new RecordingError(line, unknownWord("node", unknown, names));
    return what;
  } catch (error) {
    throw error instanceof ScriptError ? new RecordingError(line, error.what) : error;
  }
}

function namedIn(what: Intervention): readonly string[] {
  if ("node" in what) return [what.node];
  if ("groups" in what) return what.groups.flat();
  const link = "link" in what ? what.link : null;
  return link === null || link === "timers" ? [] : [link.from, link.to];
}

/** Returns the time at which an entry ends. */
function endOf(entry: Entry): Micros {
  return entry.time + ("took" in entry ? (entry.took ?? 0) : 0);
}

/** Replaces each cause's ID with its line number, and checks that causes precede their effects. */
function linkCauses(unlinked: readonly UnlinkedEntry[]): Entry[] {
  const byId = new Map<unknown, Entry>();
  for (const { entry, id } of unlinked) {
    if (id === null || entry.kind === "intervention") continue;
    const other = byId.get(id);
    if (other) throw new RecordingError(entry.line, `line ${other.line} has the same “id”`);
    byId.set(id, entry);
  }
  return unlinked.map(({ entry, cause: causeId }) => {
    if (causeId === null) return entry;
    const cause = byId.get(causeId);
    if (!cause) throw new RecordingError(entry.line, "“cause” doesn't match any line's “id”");
    const since = cause.kind === "message" ? cause.time + (cause.took ?? Infinity) : cause.time;
    if (since > entry.time || (since === entry.time && cause.line >= entry.line))
      throw new RecordingError(entry.line, `its cause, line ${cause.line}, hasn't happened yet`);
    return { ...entry, cause: cause.line };
  });
}
