/** How nodes and messages look. A server shows its position and its values, with unacknowledged ones dashed. */
import {
  clientRenderer,
  clientStyle,
  formatValue,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  valueColor,
  type Cell,
  type Message,
  type MessageStyles,
  type MessageView,
  type NodeRenderer,
  type StateStyle,
} from "#sdk";
import { GATE, type Web } from "./client.ts";
import { help, logEvents } from "./text.ts";
import type { Decided, Master } from "./master.ts";
import { LEASE, MASTER, SERVER, type ChainMessage } from "./messages.ts";
import { EMPTY, type Replica, type Update } from "./replica.ts";
import { readsAnywhere, type Server, type Stored } from "./server.ts";

const formatUpdate = ({ key, value }: Pick<Update, "key" | "value">) =>
  `${key} = ${formatValue(value)}`;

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
    varies: ({ updates }) => ({ value: formatValue(updates.at(-1)?.value) }),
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
/** Renders a message. A chain has no leader, so a refusal isn't labeled “not the leader.” */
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
  const title = settled
    ? "committed: the tail has it"
    : "in the Sent list: waiting for the tail’s ack";
  return {
    text: formatUpdate(update),
    epoch: valueColor(formatValue(update.value)),
    settled,
    title,
  };
}

const chainFields = ({ epoch = 1, chain }: Partial<Decided>) =>
  onDisk({ epoch, chain: chain?.join(" → ") ?? null });

const ROWS = 2;

/** Shows each key's newest unacknowledged value, and its committed value too if there is room. */
function rowsOf({ values, sent }: Replica) {
  const newest = Object.fromEntries(sent.map(({ key, value }) => [key, value]));
  const rows = (all: Replica["values"], pending: boolean) =>
    Object.entries(all).map(([key, value]) => ({ key, value: formatValue(value), pending }));
  const all = [...rows(values, false), ...rows(newest, true)];
  return all
    .filter(({ key, pending }) => all.length <= ROWS || pending || !(key in newest))
    .toSorted((a, b) => Number(a.key > b.key) - Number(a.key < b.key));
}

/** Returns a picture of the newest unacknowledged write, or else of the committed gate. */
function photosOf({ values, sent }: Replica) {
  const { key, value } = sent.at(-1) ?? { key: GATE, value: values[GATE] };
  if (value === undefined) return [];
  const text = formatValue(value);
  const subject = key === GATE ? "plane" : "bus";
  return [{ value: text, label: `${key} ${text}`, subject, pending: sent.length > 0 } as const];
}

/** Returns the status line, which shows the most urgent thing that affects reads. */
function statusOf(server: Server, stateName: string) {
  const { chain, lease, queue, replica, parameters } = server;
  if (!stateName.startsWith("member")) return {};
  const isTail = stateName === "member.tail";
  if (lease === 0 && (isTail || readsAnywhere(server)))
    return { caption: "no lease", severity: "warning" } as const;
  const waiting = queue.reduce((sum, { read }) => sum + read.count, 0);
  if (waiting > 0) return { caption: `${waiting} reads waiting` };
  const [dirty] = replica.sent;
  if (dirty)
    return {
      caption:
        parameters["reads"] === "apportioned"
          ? `${formatValue(dirty.value)} not confirmed`
          : `${replica.sent.length} in Sent list`,
    };
  return chain.length === 1 ? { caption: "head and tail" } : {};
}

function serverDisk({ replica = EMPTY, ...rest }: Partial<Stored>) {
  const { values, sent, committed } = replica;
  return {
    rows: rowsOf(replica),
    photos: photosOf(replica),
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

const client: NodeRenderer = {
  ...clientRenderer(message, ({ f, key, value }) => {
    if (key !== GATE) return undefined;
    return f === "read" ? "Which gate?" : `Saving gate ${formatValue(value)}…`;
  }),
  request: ({ f, key = GATE, value }) =>
    f === "read" ? `which ${key}?` : `move to ${key} ${formatValue(value)}`,
  answer({ operation, outcome, value }) {
    if (outcome !== "ok" || operation.key !== GATE) return {};
    if (operation.f === "write") return { text: `Saved gate ${formatValue(operation.value)}` };
    return value === null ? {} : { text: `Run to gate ${formatValue(value)}!` };
  },
};

/** Returns the renderers for a chain of this length. A short one has room to draw a value as a picture. */
export const createRenderers = (length: number) => ({
  client,
  [SERVER]: createRenderer<Server, Stored>({
    body: "database",
    room: { role: true, ...(length <= 3 ? { photos: 1 } : { rows: ROWS }) },
    ...shared,
    stateStyles: serverStyles,
    view: (server, stateName) => ({
      ...serverDisk(server),
      ...statusOf(server, stateName),
      // A tail without a lease may have been replaced.
      ...(stateName === "member.tail" && server.lease === 0 && { role: "tail?" }),
      ring: "lease",
      ringSpan: LEASE,
    }),
    down: serverDisk,
  }),
  [MASTER]: createRenderer<Master, Decided>({
    body: "server",
    room: { rows: 1 },
    ...shared,
    stateStyles: { watching: master, extending: master },
    view: (known) => ({
      rows: [{ value: "tail", text: `tail: ${known.chain.at(-1)}` }],
      caption: known.chain.length > 5 ? `chain of ${known.chain.length}` : known.chain.join(" → "),
      fields: [...chainFields(known), ...onDisk({ joining: known.joining })],
    }),
    down: (disk) => ({ fields: chainFields(disk) }),
  }),
  web: createRenderer<Web>({
    body: "server",
    room: {},
    ...shared,
    stateStyles: { starting: web, reading: web },
    view: ({ epoch }) => ({ fields: inMemory({ epoch }) }),
  }),
});

export const legend = createLegend([serverStyles, { master, clientStyle }], messages);
