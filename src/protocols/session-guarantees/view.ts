/** How servers, clients and their messages show. */
import {
  clientRenderer,
  clientStyle,
  formatValue,
  formatVector,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  type Cell,
  type ClientReply,
  type MessageStyles,
  type StateStyle,
} from "#sdk";
import { logEvents } from "./text.ts";
import { SERVER } from "./invariants.ts";
import type { Compare, Missing, Server, ServerDisk } from "./state.ts";

const stateStyles = {
  serving: { role: "server", tone: "follower", shape: "circle", legend: "server" },
  catchingUp: {
    role: "behind",
    tone: "candidate",
    shape: "dashed",
    legend: "server that lets a session wait",
  },
} satisfies Record<string, StateStyle>;

const messages: MessageStyles<ClientReply | Compare | Missing> = {
  Compare: {
    glyph: "triangle",
    tone: "follower",
    label: "what is new?",
    legend: "asks what it lacks",
  },
  Missing: {
    glyph: "square",
    tone: "leader",
    label: ({ copies }) =>
      Object.entries(copies)
        .map(([key, { value }]) => `${key} ${formatValue(value)}`)
        .join(", ") || "nothing newer",
    legend: "what the other one lacked",
  },
};

function holdings({ copies = {}, seen = {} }: Partial<ServerDisk>) {
  const keys = Object.entries(copies).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return {
    cells: keys.map(([key, { value, stamp }]): Cell => ({
      // Several keys leave no room for the numbers, and the stage drops values that do not fit.
      ...(keys.length > 1
        ? { text: key, value: formatValue(value) }
        : { text: `${key} ${formatValue(value)} (${stamp.counter})` }),
      column: key,
      epoch: stamp.counter,
      settled: true,
      title: `${key} = ${formatValue(value)}, write ${stamp.counter} of ${stamp.by}`,
    })),
    fields: onDisk(
      { seen: formatVector(seen) },
      ...keys.map(([key, { value }]) => ({ [key]: formatValue(value) })),
    ),
  };
}

const message = createMessageRenderer(messages);

export const legend = createLegend([stateStyles, { client: clientStyle }], messages);

export const renderers = {
  [SERVER]: createRenderer<Server, ServerDisk>({
    body: "database",
    stateStyles,
    logEvents,
    help: {
      seen: "Its version vector: up to which number it has the writes of each server.",
      waiting: "Clients whose sessions have seen more than this server.",
    },
    message,
    view: ({ waiting, ...disk }) => {
      const { cells, fields } = holdings(disk);
      const names = waiting.map(({ from }) => from).join(", ");
      return {
        cells,
        fields: [...fields, ...inMemory({ waiting: names || null })],
      };
    },
    down: holdings,
  }),
  client: clientRenderer(message),
};
