/** How servers, clients and their messages show. */
import { printValue } from "../../kernel/operation.ts";
import type { Cell } from "../../sdk/view/view.ts";
import type { ClientReply } from "../../protocols/client.ts";
import { clientLook, clientPresenter } from "../../protocols/client-view.ts";
import {
  inMemory,
  legendOf,
  messageView,
  onDisk,
  presenterOf,
  type MessageLooks,
  type ModeLook,
} from "../../protocols/look.ts";
import { printVector } from "../../structures/version-vector.ts";
import { notes } from "./en/notes.ts";
import { SERVER } from "./promise.ts";
import type { Compare, Missing, Server, ServerDisk } from "./state.ts";

const modes = {
  serving: { role: "server", tone: "follower", shape: "circle", means: "server" },
  catchingUp: {
    role: "behind",
    tone: "candidate",
    shape: "dashed",
    means: "server that lets a session wait",
  },
} satisfies Record<string, ModeLook>;

const messages: MessageLooks<ClientReply | Compare | Missing> = {
  Compare: {
    glyph: "triangle",
    tone: "follower",
    label: "what is new?",
    means: "asks what it lacks",
  },
  Missing: {
    glyph: "square",
    tone: "leader",
    label: ({ copies }) =>
      Object.entries(copies)
        .map(([key, { value }]) => `${key} ${printValue(value)}`)
        .join(", ") || "nothing newer",
    means: "what the other one lacked",
  },
};

function holdings({ copies = {}, seen = {} }: Partial<ServerDisk>) {
  const keys = Object.entries(copies).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return {
    cells: keys.map(([key, { value, stamp }]): Cell => ({
      // Several keys leave no room for the numbers, and the stage drops values that do not fit.
      ...(keys.length > 1
        ? { text: key, value: printValue(value) }
        : { text: `${key} ${printValue(value)} (${stamp.counter})` }),
      column: key,
      epoch: stamp.counter,
      settled: true,
      title: `${key} = ${printValue(value)}, write ${stamp.counter} of ${stamp.by}`,
    })),
    fields: onDisk(
      { seen: printVector(seen) },
      ...keys.map(([key, { value }]) => ({ [key]: printValue(value) })),
    ),
  };
}

const message = messageView(messages);

export const legend = legendOf([modes, { client: clientLook }], messages);

export const presenters = {
  [SERVER]: presenterOf<Server, ServerDisk>({
    modes,
    notes,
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
  client: clientPresenter(message),
};
