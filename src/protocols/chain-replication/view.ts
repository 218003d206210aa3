/** How servers, master and their messages show. */
import {
  clientRenderer,
  clientStyle,
  formatValue,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  type Cell,
  type Message,
  type MessageStyles,
  type MessageView,
  type StateStyle,
} from "#sdk";
import type { Web } from "./clients.ts";
import { help, logEvents } from "./text.ts";
import type { Decided, Master } from "./master.ts";
import { LEASE, MASTER, SERVER, type ChainMessage } from "./messages.ts";
import { EMPTY, type Update } from "./replica.ts";
import type { Server, Stored } from "./server.ts";

const formatUpdate = ({ key, value }: Pick<Update, "key" | "value">) =>
  `${key} ${formatValue(value)}`;

const control = { glyph: "ring", tone: "plain", legend: "to and from the master" } as const;
const copy = { glyph: "square", tone: "follower", legend: "copy for a new tail" } as const;
const version = { glyph: "star", tone: "candidate", legend: "version query" } as const;
const batch = { glyph: "bar", tone: "client", legend: "batch of reads" } as const;

const messages: MessageStyles<ChainMessage> = {
  Updates: {
    glyph: "triangle",
    tone: "leader",
    legend: "update",
    label: ({ updates }) =>
      updates.length > 2 ? `${updates.length} updates` : updates.map(formatUpdate).join(", "),
  },
  Ack: { glyph: "circle", tone: "candidate", legend: "ack", label: "ack" },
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
const viewOf = createMessageRenderer(messages);
/** A chain has no leader, so a refusal that names nobody does not speak of one. */
function message(sent: Message): MessageView {
  const view = viewOf(sent);
  return view.label === "not the leader" ? { ...view, label: "refused" } : view;
}
const shared = { logEvents, help, message };

const serverStyles = {
  "member.head": { role: "head", tone: "leader", shape: "circle", legend: "head" },
  "member.middle": { role: "middle", tone: "follower", shape: "circle", legend: "middle" },
  "member.tail": { role: "tail", tone: "candidate", shape: "square", legend: "tail" },
  removed: { role: "removed", tone: "plain", shape: "dashed", legend: "removed or joining" },
  joining: { role: "joining", tone: "plain", shape: "dashed" },
} satisfies Record<string, StateStyle>;
const master: StateStyle = { role: "", tone: "plain", shape: "hexagon", legend: "master" };
const web: StateStyle = { role: "server", tone: "client", shape: "rounded" };

function cellOf(update: Pick<Update, "key" | "value">, settled: boolean): Cell {
  const title = settled ? "committed: the tail has it" : "in Sent: waits for the tail’s ack";
  return { text: formatUpdate(update), epoch: 1, settled, title };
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
      ...onDisk({ committed, Sent: sent.map(formatUpdate).join(", ") || "empty" }),
    ],
  };
}

export const renderers = {
  client: clientRenderer(shared.message),
  [SERVER]: createRenderer<Server, Stored>({
    body: "database",
    ...shared,
    stateStyles: serverStyles,
    view(server, stateName) {
      const alone = stateName === "member.tail" && server.chain.length === 1;
      return {
        ...serverDisk(server),
        ring: "lease",
        ringSpan: LEASE,
        ...(alone && { caption: "head and tail" }),
        ...(stateName === "member.tail" && server.lease === 0 && { caption: "no lease" }),
      };
    },
    down: serverDisk,
  }),
  [MASTER]: createRenderer<Master, Decided>({
    body: "server",
    ...shared,
    stateStyles: { watching: master, extending: master },
    view: (known) => ({
      caption: known.chain.length > 5 ? `chain of ${known.chain.length}` : known.chain.join(" → "),
      fields: [...chainFields(known), ...onDisk({ joining: known.joining })],
    }),
    down: (disk) => ({ fields: chainFields(disk) }),
  }),
  web: createRenderer<Web>({
    body: "server",
    ...shared,
    stateStyles: { starting: web, reading: web },
    view: ({ epoch }) => ({ fields: inMemory({ epoch }) }),
  }),
};

export const legend = createLegend([serverStyles, { master, clientLook: clientStyle }], messages);
