/** Renders a recording without knowing its protocol. States and messages are styled by name. */
import type { Message } from "../sim/behavior.ts";
import { describeOperation, formatValue } from "../sim/operation.ts";
import { formatDuration, type Micros } from "../sim/time.ts";
import type { Glyph, LegendEntry, NodeView, NodeRenderer, Tone } from "../sdk/view/view.ts";
import { plural } from "../sim/text/plural.ts";
import type { Header, RecordedMessage, RecordedOperation, Recording, Role } from "./recording.ts";
import { staleReadsIn } from "./stale-reads.ts";

/** The state of a recorded node. */
export interface RecordedNodeState {
  readonly mode: string;
  readonly term: number | null;
  readonly detail: string;
  /** A label for the node's last operation, such as `write x 1 …` (pending) or `read x = 1` (completed). */
  readonly lastOperation?: string;
}

export const UNKNOWN: RecordedNodeState = { mode: "", term: null, detail: "" };

interface Captured extends Message {
  readonly bytes: number | null;
  readonly term: number | null;
  readonly took: Micros | null;
}

/** The type given to a message when only its size is known. */
const BYTES = "bytes";

export function messageOf({ type, term, took }: RecordedMessage): Captured {
  return typeof type === "number"
    ? { type: BYTES, bytes: type, term, took }
    : { type, bytes: null, term, took };
}

/** Returns a short label for a pending or completed operation. */
export function operationLabel(
  { operation, outcome, answer }: RecordedOperation,
  ended: boolean,
): string {
  const label = describeOperation(operation).slice(0, 40);
  if (!ended) return `${label} …`;
  if (outcome !== "ok") return `${label} ${outcome === "fail" ? "failed" : "?"}`;
  if (Array.isArray(answer))
    return `${label}: ${plural(answer.length, "{n} element", "{n} elements")}`;
  return answer === undefined ? `${label} done` : `${label} = ${formatValue(answer).slice(0, 20)}`;
}

const USUAL_ROLES: readonly (readonly [RegExp, Role])[] = [
  [/^(leader|leading|master|primary|holds the lock)$/i, "leader"],
  [/^(follower|following|replica|standby|backup|secondary)$/i, "follower"],
  [/^(candidate|pre-?candidate|looking|no leader)$/i, "candidate"],
];

const SHAPES = {
  leader: "hexagon",
  follower: "circle",
  candidate: "dashed",
  plain: "circle",
} as const;

function roleOf({ roles }: Header, mode: string): Role {
  return roles.get(mode) ?? USUAL_ROLES.find(([name]) => name.test(mode))?.[1] ?? "plain";
}

type NodeStyle = Pick<NodeView, "tone" | "shape" | "isLeader">;

function styleOf(header: Header, mode: string, isClient: boolean): NodeStyle {
  const role = roleOf(header, mode);
  return {
    tone: isClient && role === "plain" ? "client" : role,
    shape: isClient ? "rounded" : SHAPES[role],
    ...(role === "leader" && { isLeader: true }),
  };
}

type MessageStyle = { readonly glyph: Glyph; readonly tone: Tone };

/** The styles for the most frequent message types, in order of frequency. */
const MESSAGE_STYLES: readonly MessageStyle[] = [
  { glyph: "triangle", tone: "leader" },
  { glyph: "circle", tone: "follower" },
  { glyph: "square", tone: "candidate" },
  { glyph: "diamond", tone: "client" },
  { glyph: "star", tone: "leader" },
  { glyph: "bar", tone: "follower" },
];
const OTHER: MessageStyle = { glyph: "ring", tone: "plain" };
const MAX_MODES = 6;

/** Strips the numeric suffix from a message type, so `App 1` becomes `App`. */
const familyOf = (type: string): string => type.replace(/ \d.*/, "");

/** Returns the renderers for a recording's servers and clients, and the matching legend. */
export function stylesOf(recording: Recording): {
  readonly renderers: Readonly<Record<"server" | "machine" | "client", NodeRenderer>>;
  readonly legend: readonly LegendEntry[];
} {
  const { header, entries } = recording;
  const stale = staleReadsIn(recording);
  const types = byFrequency(
    entries.flatMap((entry) => (entry.kind === "message" ? familyOf(messageOf(entry).type) : [])),
  );
  const styles = new Map(
    types.slice(0, MESSAGE_STYLES.length).map((type, i) => [type, MESSAGE_STYLES[i]!]),
  );
  const modes = new Map<string, LegendEntry>();
  for (const entry of entries) {
    if (entry.kind !== "mode") continue;
    const style = styleOf(header, entry.mode, header.clients.has(entry.node));
    // States with the same style share a legend entry. The text under each node distinguishes them.
    const key = `${style.tone} ${style.shape}`;
    if (!modes.has(key) && roleOf(header, entry.mode) !== "plain")
      modes.set(key, { label: entry.mode, ...style });
  }
  return {
    renderers: {
      server: rendererOf(header, styles, false),
      machine: { ...rendererOf(header, styles, false), body: "server" },
      client: {
        ...rendererOf(header, styles, true),
        answer: ({ op }) => (stale.has(op) ? { service: "degraded", note: "stale" } : {}),
      },
    },
    legend: [
      ...[...modes.values()].slice(0, MAX_MODES),
      ...[...styles].map(([type, style]) => ({
        label: type === BYTES ? "message, not decoded" : type,
        ...style,
      })),
      ...(types.length > styles.size ? [{ label: "other", ...OTHER }] : []),
    ],
  };
}

function byFrequency(words: readonly string[]): string[] {
  const counts = new Map<string, number>();
  for (const word of words) counts.set(word, (counts.get(word) ?? 0) + 1);
  return [...counts].sort((a, b) => b[1] - a[1]).map(([word]) => word);
}

function rendererOf(
  header: Header,
  styles: ReadonlyMap<string, MessageStyle>,
  isClient: boolean,
): NodeRenderer {
  return {
    body: isClient ? "user" : "database",
    room: { role: true, status: 2 },
    tone: (mode) => styleOf(header, mode, isClient).tone,
    view(state) {
      const { mode, term, detail, lastOperation = "" } = state as RecordedNodeState;
      // A client's shape has no room for its state, so show it in the caption.
      const caption = detail || (isClient && mode) || lastOperation;
      return {
        role: mode === "" && isClient ? "client" : mode,
        ...styleOf(header, mode, isClient),
        ...(term !== null && { badge: { text: String(term), epoch: term, title: `term ${term}` } }),
        ...(caption !== "" && { caption }),
        fields: [],
        cells: [],
      };
    },
    down: () => ({ fields: [], cells: [] }),
    message(message) {
      const { type, bytes, term, took } = message as Captured;
      const name = bytes === null ? type : plural(bytes, "{n} byte", "{n} bytes");
      const traveled = took === null ? "never arrived" : formatDuration(took).replace("us", "µs");
      return {
        ...(styles.get(familyOf(type)) ?? OTHER),
        label: term === null ? name : `${name}, term ${term}`,
        fields: header.timed ? [{ name: "took", value: traveled }] : [],
      };
    },
    narrate(name, data, node) {
      if (name === "log") {
        const text = String(data["text"]);
        const sentence = `${node}: ${text}`;
        return { label: text.slice(0, 60), eli5: sentence, expert: sentence, weight: "turn" };
      }
      const { mode, term, detail } = data as Partial<RecordedNodeState>;
      const label = `${mode}${term === null ? "" : `, term ${term}`}${detail ? ` (${detail})` : ""}`;
      const sentence = `${node}’s new status: ${label}.`;
      return { label, eli5: sentence, expert: sentence, weight: "event" };
    },
  };
}
