/** How servers, master and their messages show. */
import type { Message } from "../../kernel/behavior.ts";
import { printValue } from "../../kernel/operation.ts";
import type { Cell, MessageView } from "../../sdk/view/view.ts";
import { clientLook, clientPresenter } from "../../protocols/client-view.ts";
import { inMemory, legendOf, messageView, onDisk, presenterOf } from "../../protocols/look.ts";
import type { MessageLooks, ModeLook } from "../../protocols/look.ts";
import type { Web } from "./clients.ts";
import { help } from "./en/help.ts";
import { notes } from "./en/notes.ts";
import type { Decided, Master } from "./master.ts";
import { LEASE, MASTER, SERVER, type ChainMessage } from "./messages.ts";
import { EMPTY, type Update } from "./replica.ts";
import type { Server, Stored } from "./server.ts";

const printUpdate = ({ key, value }: Pick<Update, "key" | "value">) =>
  `${key} ${printValue(value)}`;

const control = { glyph: "ring", tone: "plain", means: "to and from the master" } as const;
const copy = { glyph: "square", tone: "follower", means: "copy for a new tail" } as const;
const version = { glyph: "star", tone: "candidate", means: "version query" } as const;
const batch = { glyph: "bar", tone: "client", means: "batch of reads" } as const;

const messages: MessageLooks<ChainMessage> = {
  Updates: {
    glyph: "triangle",
    tone: "leader",
    means: "update",
    label: ({ updates }) =>
      updates.length > 2 ? `${updates.length} updates` : updates.map(printUpdate).join(", "),
  },
  Ack: { glyph: "circle", tone: "candidate", means: "ack", label: "ack" },
  Heartbeat: { ...control, label: "heartbeat" },
  Chain: {
    ...control,
    label: ({ at, chain }) => (at === null ? `chain ${chain.join(" ")}` : "lease"),
  },
  GetChain: { ...control, label: "chain?" },
  Fetch: { ...copy, label: "copy?" },
  Copy: { ...copy, label: "copy" },
  VersionQuery: { ...version, label: "version?" },
  Version: { ...version, label: ({ seq }) => `version ${seq}` },
  Reads: { ...batch, label: ({ count }) => `${count} reads` },
  Values: { ...batch, label: ({ count }) => `${count} values` },
};
const viewOf = messageView(messages);
/** A chain has no leader, so a refusal that names nobody does not speak of one. */
function message(sent: Message): MessageView {
  const view = viewOf(sent);
  return view.label === "not the leader" ? { ...view, label: "refused" } : view;
}
const shared = { notes, help, message };

const serverModes = {
  "member.head": { role: "head", tone: "leader", shape: "circle", means: "head" },
  "member.middle": { role: "middle", tone: "follower", shape: "circle", means: "middle" },
  "member.tail": { role: "tail", tone: "candidate", shape: "square", means: "tail" },
  removed: { role: "removed", tone: "plain", shape: "dashed", means: "removed or joining" },
  joining: { role: "joining", tone: "plain", shape: "dashed" },
} satisfies Record<string, ModeLook>;
const master: ModeLook = { role: "", tone: "plain", shape: "hexagon", means: "master" };
const web: ModeLook = { role: "server", tone: "client", shape: "rounded" };

function cellOf(update: Pick<Update, "key" | "value">, settled: boolean): Cell {
  const title = settled ? "committed: the tail has it" : "in Sent: waits for the tail’s ack";
  return { text: printUpdate(update), epoch: 1, settled, title };
}

const chainFields = ({ epoch = 1, chain }: Partial<Decided>) =>
  onDisk({ epoch, chain: chain?.join(" → ") ?? null });

function serverDisk({ replica = EMPTY, ...rest }: Partial<Stored>) {
  const { values, sent, committed } = replica;
  return {
    cells: [
      ...Object.keys(values)
        .toSorted()
        .map((key) => cellOf({ key, value: values[key] }, true)),
      ...sent.map((update) => cellOf(update, false)),
    ],
    fields: [
      ...chainFields(rest),
      ...onDisk({ committed, Sent: sent.map(printUpdate).join(", ") || "empty" }),
    ],
  };
}

export const presenters = {
  client: clientPresenter(shared.message),
  [SERVER]: presenterOf<Server, Stored>({
    ...shared,
    modes: serverModes,
    view(server, mode) {
      const alone = mode === "member.tail" && server.chain.length === 1;
      return {
        ...serverDisk(server),
        ring: "lease",
        ringSpan: LEASE,
        ...(alone && { caption: "head and tail" }),
        ...(mode === "member.tail" && server.lease === 0 && { caption: "no lease" }),
      };
    },
    down: serverDisk,
  }),
  [MASTER]: presenterOf<Master, Decided>({
    ...shared,
    modes: { watching: master, extending: master },
    view: (known) => ({
      caption: known.chain.length > 5 ? `chain of ${known.chain.length}` : known.chain.join(" → "),
      fields: [...chainFields(known), ...onDisk({ joining: known.joining })],
    }),
    down: (disk) => ({ fields: chainFields(disk) }),
  }),
  web: presenterOf<Web>({
    ...shared,
    modes: { starting: web, reading: web },
    view: ({ epoch }) => ({ fields: inMemory({ epoch }) }),
  }),
};

export const legend = legendOf([serverModes, { master, clientLook }], messages);
