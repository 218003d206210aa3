/** How servers, clients, and their messages look. */
import {
  clientRenderer,
  clientStyle,
  formatValue,
  formatVector,
  inMemory,
  join,
  valueColor,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  type Cell,
  type ClientReply,
  type MessageStyles,
  type NodeRenderer,
  type StateStyle,
  type StoredRow,
} from "#sdk";
import { needs, type Session } from "./guarantees.ts";
import { logEvents } from "./text.ts";
import { SERVER } from "./invariants.ts";
import type { Compare, Missing, Server, ServerDisk } from "./state.ts";

const stateStyles = {
  serving: { role: "server", tone: "follower", shape: "circle", legend: "server" },
  catchingUp: {
    role: "behind",
    tone: "candidate",
    shape: "dashed",
    legend: "server that is catching up",
  },
} satisfies Record<string, StateStyle>;

const messages: MessageStyles<ClientReply | Compare | Missing> = {
  Compare: {
    glyph: "triangle",
    tone: "follower",
    label: "what’s new?",
    legend: "asks for missing writes",
  },
  Missing: {
    glyph: "square",
    tone: "leader",
    label: ({ copies }) =>
      Object.entries(copies)
        .map(([key, { value }]) => `${key} ${formatValue(value)}`)
        .join(", ") || "nothing newer",
    varies({ copies }) {
      const [first] = Object.values(copies);
      return first ? { value: formatValue(first.value) } : {};
    },
    legend: "the missing writes",
  },
};

/** Returns a ticket for each entry of the vector that the session sends with its requests, such as `A:2`. */
function ticketsOf(session: Session) {
  return Object.entries(join(needs(session, "read"), needs(session, "write")))
    .toSorted(([, a], [, b]) => a - b)
    .map(([id, counter]) => ({ text: `${id}:${counter}` }));
}

const PICTURES = { day: "balloons", cake: "cake", band: "drum" } as const;

function contents({ copies = {}, seen = {} }: Partial<ServerDisk>) {
  const stored = Object.entries(copies)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, copy]) => {
      const value = formatValue(copy.value);
      const { counter, by } = copy.stamp;
      return { key, value, counter, title: `${key} = ${value}, write #${counter} at ${by}` };
    });
  return {
    rows: stored.map(({ key, value, title }): StoredRow => ({
      key,
      value,
      title,
      text: `${key} ${value}`,
    })),
    photos: stored.map(({ key, value, counter }) => ({
      value,
      // A date such as `May 12` leaves no room for the write's number.
      label: value.length > 3 ? value : key === "day" ? `${value} #${counter}` : `for ${value}`,
      subject: PICTURES[key as keyof typeof PICTURES],
    })),
    cells: stored.map(({ key, value, counter, title }): Cell => ({
      text: `${key} ${value} (${counter})`,
      column: key,
      epoch: valueColor(value),
      settled: true,
      title,
    })),
    fields: onDisk(
      { seen: formatVector(seen) },
      ...stored.map(({ key, value }) => ({ [key]: value })),
    ),
  };
}

const message = createMessageRenderer(messages);
const standardClient = clientRenderer(message, ({ f, key, value }) =>
  f === "read" ? `When’s the ${key === "day" ? "party" : key}?` : `Saving ${formatValue(value)}…`,
);

/** A standard client that also holds a ticket, which says what a server must have before it serves the session. */
const client: NodeRenderer = {
  ...standardClient,
  room: { tickets: true },
  answer({ operation, outcome, value }) {
    if (outcome !== "ok") return {};
    const isRead = operation.f === "read";
    if (isRead && value === null) return {};
    const text = formatValue(isRead ? value : operation.value);
    if (operation.key === "day") return { text: isRead ? `Party on ${text}!` : `Booked ${text}` };
    const what = operation.key === "cake" ? "Cake" : "Band";
    return { text: `${what} ${isRead ? "on" : "for"} ${text}` };
  },
  view(state, node) {
    const session = (state as { readonly context: Session }).context;
    return { ...standardClient.view(state, node), tickets: ticketsOf(session) };
  },
};

export const legend = createLegend([stateStyles, { client: clientStyle }], messages);

/** Returns the renderers for a run with this many keys. Three pictures don't fit in a server, so three keys get rows. */
export const createRenderers = (keys: number) => ({
  [SERVER]: createRenderer<Server, ServerDisk>({
    body: "database",
    room: keys < 3 ? { photos: keys } : { rows: keys },
    stateStyles,
    logEvents,
    help: {
      seen: "Its version vector: the latest write that it has from each server.",
      waiting: "The clients whose sessions need writes that this server doesn’t have yet.",
    },
    message,
    view({ waiting, ...disk }) {
      const { fields, ...stored } = contents(disk);
      const names = waiting.map(({ from }) => from).join(", ");
      return {
        ...stored,
        ...(waiting.length > 0 && { caption: "catching up", severity: "warning" }),
        fields: [...fields, ...inMemory({ waiting: names || null })],
      };
    },
    down: contents,
  }),
  client,
});
