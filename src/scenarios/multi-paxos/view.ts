/** How servers and their messages show. */
import { printValue } from "../../kernel/operation.ts";
import type { Cell } from "../../sdk/view/view.ts";
import { clientLook, clientPresenter } from "../../protocols/client-view.ts";
import { stoppedLook } from "../../protocols/crash-drill.ts";
import { inMemory, legendOf, messageView, onDisk, presenterOf } from "../../protocols/look.ts";
import type { MessageLooks, ModeLook } from "../../protocols/look.ts";
import { plural } from "../../text/plural.ts";
import { help } from "./en/help.ts";
import { notes } from "./en/notes.ts";
import { lastSlot, waiting, type Command, type Entry, type Excerpt } from "./log.ts";
import type { MultiPaxosMessage } from "./messages.ts";
import { EMPTY, phase1Quorum, phase2Quorum, type Server, type Stored } from "./state.ts";

/** So many slots hang under a server. */
const SHOWN = 9;

/** A write by its value. */
export function shortName({ request, label }: Command): string {
  if (!request) return label;
  return request.operation.f === "write" ? printValue(request.operation.value) : "read";
}

const inSlot = ({ slot, command }: Pick<Entry, "slot" | "command">) =>
  `slot ${slot} = ${shortName(command)}`;

function contents({ entries, snapshot }: Excerpt): string {
  if (snapshot) return "snapshot";
  return entries.length > 2 ? `${entries.length} slots` : entries.map(inSlot).join(", ");
}

const answer = { glyph: "circle", tone: "follower", means: "answer" } as const;

const messages: MessageLooks<MultiPaxosMessage> = {
  Prepare: {
    glyph: "triangle",
    tone: "candidate",
    label: ({ ballot }) => `prepare ${ballot}`,
    means: "prepare",
  },
  Promise: {
    ...answer,
    label: (promise) => [`promise ${promise.ballot}`, contents(promise)].filter(Boolean).join(": "),
  },
  Accept: {
    glyph: "square",
    tone: "leader",
    label: (accept) => `accept ${accept.ballot}: ${inSlot(accept)}`,
    means: "accept",
  },
  Accepted: { ...answer, label: ({ slot }) => `accepted slot ${slot}` },
  Refused: {
    ...answer,
    glyph: "cross",
    label: ({ ballot }) => `no: promised ${ballot}`,
    means: "refusal",
  },
  Chosen: {
    glyph: "star",
    tone: "leader",
    label: (chosen) => `chosen: ${contents(chosen)}`,
    means: "chosen",
  },
  Heartbeat: { glyph: "ring", tone: "leader", label: "heartbeat", means: "heartbeat" },
  Progress: { ...answer, label: ({ applied }) => `applied ${applied}` },
};

const ring = "electionTimeout";
const modes = {
  leader: { role: "leader", tone: "leader", shape: "hexagon", crown: true, means: "leader" },
  follower: { role: "follower", tone: "follower", shape: "circle", ring, means: "follower" },
  candidate: { role: "candidate", tone: "candidate", shape: "dashed", ring, means: "in phase 1" },
  stopped: stoppedLook,
} satisfies Record<string, ModeLook>;

function cellOf(entry: Entry | null, slot: number): Cell {
  const column = String(slot);
  if (!entry) return { text: "·", column, settled: false, title: `slot ${slot}: nothing` };
  const { command, ballot, chosen } = entry;
  const title = `slot ${slot}: ${command.label}, ${chosen ? "chosen" : "accepted"} with ballot ${ballot}`;
  return { text: shortName(command), column, epoch: ballot, settled: chosen, title };
}

function stored({ promised, log }: Stored) {
  const { applied, store } = log.machine;
  const pairs = Object.entries(store).map(([key, value]) => `${key} = ${printValue(value)}`);
  const shown = log.entries.slice(-SHOWN);
  return {
    badge: { text: String(promised), epoch: promised, title: `has promised ballot ${promised}` },
    cells: shown.map((entry, i) => cellOf(entry, lastSlot(log) - shown.length + i + 1)),
    fields: onDisk({ promised, applied, store: pairs.join(", ") || "empty" }),
  };
}

function captionOf(server: Server, mode: string): string | null {
  if (mode === "candidate")
    return `${plural(server.heard.length + 1, "{n} promise", "{n} promises")}, needs ${phase1Quorum(server)}`;
  const blocked = waiting(server.log);
  return blocked > 0 ? plural(blocked, "{n} chosen slot waits", "{n} chosen slots wait") : null;
}

const message = messageView(messages);

export const presenters = {
  client: clientPresenter(message),
  server: presenterOf<Server, Stored>({
    modes,
    notes,
    help,
    message,
    view(server, mode) {
      const { fields, ...view } = stored(server);
      const caption = captionOf(server, mode);
      const memory = inMemory({
        "phase 1 quorum": phase1Quorum(server),
        "phase 2 quorum": phase2Quorum(server),
        "under way": mode.startsWith("leader") ? server.proposals.length : null,
      });
      return { ...view, ...(caption && { caption }), fields: [...fields, ...memory] };
    },
    down: (disk) => stored({ ...EMPTY, ...disk }),
  }),
};

export const legend = legendOf([modes, { clientLook }], messages);
