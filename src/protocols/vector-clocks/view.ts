/** How processes and their messages are drawn. */
import {
  createLegend,
  createMessageRenderer,
  createRenderer,
  onDisk,
  type MessageStyles,
  type NodeView,
} from "#sdk";
import { nextRecipient, type Letter, type Process, type ProcessDisk } from "./machine.ts";
import { formatItems, type Version } from "./shopping-list.ts";
import { help, logEvents } from "./text.ts";
import { formatVector, type Vector } from "./vector.ts";

const stateStyles = {
  informed: { role: "informed", tone: "follower", shape: "circle", legend: "has news of everyone" },
  partial: { role: "partial", tone: "follower", shape: "circle" },
} as const;

/** Returns the style of messages. Without `versioned`, their labels leave out the vector. */
const messagesFor = (versioned: boolean): MessageStyles<Letter> => ({
  Letter: {
    glyph: "square",
    tone: "leader",
    label: ({ items, vector }) =>
      [items && formatItems(items), versioned && `(${formatVector(vector)})`]
        .filter(Boolean)
        .join(" "),
    legend: "message, with its vector timestamp",
    varies: ({ items }) => (items ? { value: formatItems(items) } : {}),
  },
});

const PICTURED = ["milk", "bread", "eggs", "tea"] as const;
/** The most groceries that are drawn under a process. */
const PHOTOS = 2;

/** Returns a picture of each item on the list. In a conflict, the items that only some versions have are pending. */
function photosOf(versions: readonly Version[]): NonNullable<NodeView["photos"]> {
  return [...new Set(versions.flatMap(({ items }) => items))].map((item) => ({
    value: item,
    label: item,
    subject: PICTURED.find((subject) => subject === item) ?? "fruit",
    pending: versions.some(({ items }) => !items.includes(item)),
  }));
}

/** The most characters of a vector that leave room for the word “clock,” or for a child's word for it. */
const MAX_LABELED = 5;

function clockTag(vector: Vector): string {
  const entries = formatVector(vector);
  return `${entries.length > MAX_LABELED ? "" : "clock "}(${entries})`;
}

/** Names a list by its last item, with an ellipsis in place of any others. */
const endOf = (items: readonly string[]): string =>
  `${items.length > 1 ? "…" : ""}${formatItems(items.slice(-1))}`;

/** Returns a tag for each version of a process's list. More than one is a conflict. */
const tagsOf = (versions: readonly Version[]): NonNullable<NodeView["rows"]> =>
  versions.map(({ items, vector }) => ({
    value: formatItems(items),
    text: `${versions.length > 1 ? endOf(items) : "list"} (${formatVector(vector)})`,
  }));

/** Returns the view of the state on disk, which a crashed process has too. */
function stored({ vector, recent = [], versions = [] }: Partial<ProcessDisk>) {
  const clock = vector ? formatVector(vector) : null;
  const events = recent.map(({ event, vector: at }) => `${event} (${formatVector(at)})`);
  const lists = versions.map(
    ({ items, vector: at }) => `${formatItems(items)} (${formatVector(at)})`,
  );
  return {
    rows: vector ? [{ value: "clock", text: clockTag(vector), title: `(${clock})` }] : [],
    photos: photosOf(versions),
    cells: events.slice(-4).map((title) => {
      const [text = ""] = title.split(" ");
      return { text, epoch: text.charCodeAt(0) % 8, settled: true, title };
    }),
    fields: onDisk({
      VC: clock,
      "last events": events.join(" ") || "none",
      list: lists.join(" or ") || null,
    }),
  };
}

/** Shows the clock in place of the list's tag if a restart has left it behind the process's own edits. */
function resetClockOf({ id, vector, versions }: Process): Partial<NodeView> {
  if (versions.every((version) => version.vector[id]! <= vector[id]!)) return {};
  const row = { value: "clock", text: `clock (${formatVector(vector)})`, conflict: true };
  return { rows: [row], caption: "clock was reset", severity: "warning" };
}

/** Names the items that have no room for a picture, as in `+ milk`, or returns an empty string. */
function unpictured(versions: readonly Version[]): string {
  const [first, ...others] = photosOf(versions).slice(0, -PHOTOS);
  if (!first) return "";
  return others.length === 0 ? `+ ${first.label}` : `+ ${others.length + 1} more`;
}

/** Returns a status line about a conflict, a version that was just discarded, or the items that aren't pictured. */
function statusOf({ versions, ignored }: Process, versioned: boolean): Partial<NodeView> {
  const lost = ignored?.items.find((item) => !versions.some(({ items }) => items.includes(item)));
  if (lost) return { caption: `lost the ${lost}`, severity: "bad" };
  const rest = unpictured(versions);
  if (versioned && versions.length > 1)
    return { caption: rest ? `${rest}, conflict` : "conflict", severity: "warning" };
  if (versioned && ignored) return { caption: "ignored old list", severity: "good" };
  return rest ? { caption: rest } : {};
}

/** Returns the processes' renderer, which has room only for what the `payload` parameter puts to use. */
export function rendererFor(payload: string) {
  const versioned = payload !== "overwrite";
  return createRenderer<Process, ProcessDisk>({
    body: "user",
    room: {
      ...(versioned && { rows: payload === "clock" ? 1 : 2 }),
      ...(payload === "clock" ? { status: 0 } : { photos: PHOTOS, status: 1 }),
    },
    stateStyles,
    logEvents,
    help,
    message: createMessageRenderer<Letter>(messagesFor(versioned)),
    view(process) {
      const { fields, ...shown } = stored(process);
      const next = onDisk({ "next message to": nextRecipient(process) });
      const list = payload !== "clock" && {
        rows: tagsOf(process.versions),
        ...statusOf(process, versioned),
        ...(versioned && resetClockOf(process)),
      };
      return { ...shown, ...list, fields: [...fields, ...next] };
    },
    down: (disk) => ({
      ...stored(disk),
      ...(payload !== "clock" && { rows: tagsOf(disk.versions ?? []) }),
    }),
  });
}

export const legend = createLegend([stateStyles], messagesFor(true));
