/** Draws the Workshop's nodes and messages. Everything that a program wrote is clipped before it reaches the page. */
import type {
  Cell,
  Field,
  Glyph,
  LegendEntry,
  MessageView,
  NodeRenderer,
  NodeView,
  Tone,
} from "../sdk/view/view.ts";
import { valueColor } from "../sdk/view/value-color.ts";
import type { Message } from "../sim/behavior.ts";
import { fingerprint } from "../sim/random.ts";
import { OUTPUT, type GuestState } from "./engine/guest.ts";
import { isRecord } from "./engine/json.ts";
import type { Envelope } from "./envelope.ts";

const MAX_FIELDS = 24;
const GLYPHS: readonly Glyph[] = ["triangle", "square", "diamond", "star", "ring", "bar"];
/** The fields of `show` that are drawn on the node instead of being listed in the inspector. */
const DRAWN = new Set(["log", "logStart", "cells", "role", "status"]);

/** The fields of a message's body that aren't its payload. */
const HEADERS = new Set(["type", "msg_id", "in_reply_to"]);

/** The display names of c1, c2, and so on. Servers keep their IDs, because programs use those. */
export const CLIENT_NAMES = ["Alice", "Bob", "Carol", "Dave", "Eve", "Finn", "Gia", "Hal"];

export const LEGEND: readonly LegendEntry[] = [
  { label: "request", tone: "leader", glyph: "square" },
  { label: "reply", tone: "follower", glyph: "circle" },
  { label: "error", tone: "crashed", glyph: "cross" },
];

function clip(text: string, length: number): string {
  return text.length > length ? `${text.slice(0, length - 1)}…` : text;
}

function textOf(value: unknown, length: number): string {
  return clip(typeof value === "string" ? value : (JSON.stringify(value) ?? ""), length);
}

function wholeNumber(value: unknown): number | undefined {
  return Number.isSafeInteger(value) && (value as number) >= 0 ? (value as number) : undefined;
}

/**
 * Draws a reply as a circle, an error as a cross, and each other type of message with a glyph of its own. A message
 * that carries just one number shows it, in that number's color.
 */
export function viewMessage(message: Message, isBrief = false): MessageView {
  const { type, body } = message as Envelope;
  const fields = isBrief
    ? []
    : Object.entries(body)
        .slice(0, MAX_FIELDS)
        .filter(([name]) => name !== "type")
        .map(([name, value]) => ({
          name: clip(name, 40),
          value: clip(JSON.stringify(value) ?? "", 400),
        }));
  if (type === "error") return { label: type, glyph: "cross", tone: "crashed", fields };
  const payload = Object.keys(body).filter((name) => !HEADERS.has(name));
  const only = payload.length === 1 ? wholeNumber(body[payload[0]!]) : undefined;
  const text =
    only === undefined ? { label: type } : { label: `${type} ${only}`, value: `${only}` };
  if (type.endsWith("_ok") || body["in_reply_to"] !== undefined)
    return { ...text, glyph: "circle", tone: "follower", fields };
  const glyph = GLYPHS[(fingerprint(type) >>> 0) % GLYPHS.length]!;
  return { ...text, glyph, tone: "leader", fields };
}

function toneOf(role: string): Tone {
  if (role === "leader" || role === "primary") return "leader";
  return role === "candidate" ? role : role === "starting" ? "plain" : "follower";
}

/** Returns the cells for `show`'s `log`, or for its `cells`, which a program has already laid out. */
function cellsOf({ log, logStart, committed, cells }: GuestState["shown"]["fields"]): Cell[] {
  if (Array.isArray(cells))
    return cells.filter(isRecord).map(({ text, column, epoch, settled }) => ({
      text: textOf(text, 8),
      title: textOf(text, 200),
      settled: settled === true,
      ...(column !== undefined && { column: textOf(column, 8) }),
      ...(wholeNumber(epoch) !== undefined && { epoch: epoch as number }),
    }));
  if (!Array.isArray(log)) return [];
  return log.slice(-MAX_FIELDS).map((entry: unknown, i) => {
    const index = (wholeNumber(logStart) ?? 0) + i + 1;
    const term = isRecord(entry) ? wholeNumber(entry["term"]) : undefined;
    return {
      text: textOf(term ?? entry, 8),
      title: `Entry ${index}: ${textOf(entry, 200)}`,
      column: String(index),
      settled: index <= (wholeNumber(committed) ?? Infinity),
      epoch: term ?? valueColor(textOf(entry, 200)),
    };
  });
}

function summarize(state: unknown): Omit<NodeView, "fields"> {
  const { held, shown } = state as GuestState;
  const role = held ? "starting" : (shown.role ?? "node");
  const tone = toneOf(role);
  const term = wholeNumber(shown.fields["term"] ?? shown.fields["epoch"]);
  const { status } = shown.fields;
  return {
    role,
    tone,
    shape: tone === "leader" ? "hexagon" : tone === "candidate" ? "dashed" : "circle",
    isLeader: tone === "leader",
    cells: cellsOf(shown.fields),
    ...(term !== undefined && {
      badge: { text: String(term), epoch: term, title: `Term ${term}` },
    }),
    ...(status !== undefined && status !== null && { caption: textOf(status, 60) }),
  };
}

function fieldsOf(values: Readonly<Record<string, unknown>>, durable: boolean): Field[] {
  return Object.entries(values)
    .filter(([name, value]) => (durable ? value !== undefined : !DRAWN.has(name)))
    .slice(0, MAX_FIELDS)
    .map(([name, value]) => ({
      name: durable ? `disk: ${clip(name, 40)}` : clip(name, 40),
      value: textOf(value, 400),
      durable,
    }));
}

/** Creates the servers' renderer. It reserves room for a role and a log only if the program's text mentions them. */
export function serverRenderer(sources: readonly string[]): NodeRenderer {
  const showing = sources.filter((text) => /\bshow\b/.test(text));
  const mentions = (word: RegExp) => showing.some((text) => word.test(text));
  return {
    body: "server",
    room: {
      ...(mentions(/\brole\b/) && { role: true }),
      ...(mentions(/\bcells\b|[{,]\s*log\s*:|\bshow\([^;]{0,400}?[{,]\s*log\s*[,}]/) && {
        cells: 1,
      }),
    },
    tone: toneOf,
    summary: summarize,
    view(state, { isBrief }) {
      const { shown, disk } = state as GuestState;
      const fields = isBrief ? [] : [...fieldsOf(shown.fields, false), ...fieldsOf(disk, true)];
      return { ...summarize(state), fields };
    },
    down: (disk) => ({ cells: [], fields: fieldsOf(disk, true) }),
    message: viewMessage,
    narrate(name, { text }, node) {
      if (name !== OUTPUT) return null;
      const sentence = `${node} logs “${textOf(text, 300)}”`;
      return { label: "log output", eli5: sentence, expert: sentence, weight: "detail" };
    },
  };
}

/** Creates a renderer for nodes that show nothing but their kind. */
export function plainRenderer(body: "user" | "database", role: string): NodeRenderer {
  const tone = body === "user" ? "client" : "plain";
  return {
    body,
    room: {},
    view: () => ({ role, tone, shape: "rounded", cells: [], fields: [] }),
    down: () => ({ cells: [], fields: [] }),
    message: viewMessage,
    narrate: () => null,
  };
}
