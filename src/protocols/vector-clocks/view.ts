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
import { formatItems } from "./shopping-list.ts";
import { help, logEvents } from "./text.ts";
import { formatVector } from "./vector.ts";

const stateStyles = {
  informed: { role: "informed", tone: "follower", shape: "circle", legend: "has news of everyone" },
  partial: { role: "partial", tone: "follower", shape: "circle" },
} as const;

const messages: MessageStyles<Letter> = {
  Letter: {
    glyph: "square",
    tone: "leader",
    label: ({ items, vector }) =>
      `${items ? `${formatItems(items)} ` : ""}(${formatVector(vector)})`,
    legend: "message, with its vector timestamp",
    varies: ({ items }) => (items ? { value: formatItems(items) } : {}),
  },
};

/** Returns the view of the state on disk, which a crashed process has too. */
function stored({ vector, recent = [], versions = [] }: Partial<ProcessDisk>) {
  const clock = vector ? formatVector(vector) : null;
  const events = recent.map(({ event, vector: at }) => `${event} (${formatVector(at)})`);
  const lists = versions.map(({ items, vector: at }) => ({
    value: formatItems(items),
    title: `${formatItems(items)} (${formatVector(at)})`,
  }));
  return {
    rows: [...(clock === null ? [] : [{ value: "vector clock", text: `(${clock})` }]), ...lists],
    cells: events.slice(-4).map((title) => {
      const [text = ""] = title.split(" ");
      return { text, epoch: text.charCodeAt(0) % 8, settled: true, title };
    }),
    fields: onDisk({
      VC: clock,
      "last events": events.join(" ") || "none",
      list: lists.map(({ title }) => title).join(" or ") || null,
    }),
  };
}

/** Returns a status line about the list: its version, a conflict, or a version that was just discarded. */
function statusOf({ versions, ignored }: Process): Partial<NodeView> {
  const lost = ignored?.items.find((item) => !versions.some(({ items }) => items.includes(item)));
  if (lost) return { caption: `lost the ${lost}`, severity: "bad" };
  if (versions.length > 1) return { caption: "conflict", severity: "warning" };
  if (ignored) return { caption: "ignored old list" };
  return versions[0] ? { caption: `version (${formatVector(versions[0].vector)})` } : {};
}

export const renderer = createRenderer<Process, ProcessDisk>({
  body: "user",
  room: { rows: 3, status: 1 },
  stateStyles,
  logEvents,
  help,
  message: createMessageRenderer<Letter>(messages),
  view(process) {
    const { fields, ...shown } = stored(process);
    const next = onDisk({ "next message to": nextRecipient(process) });
    return { ...shown, ...statusOf(process), fields: [...fields, ...next] };
  },
  down: stored,
});

export const legend = createLegend([stateStyles], messages);
