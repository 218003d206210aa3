/** Draws the counter as a box office: each increment sells the next seat, and a server’s history lists the buyers. */
import {
  clientRenderer,
  clientStyle,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  plural,
  createRenderer,
  stoppedStyle,
  type ClientContext,
  type ClientReply,
  type MessageStyles,
  type NodeId,
  type NodeRenderer,
  type NodeView,
  type StateStyle,
  type StoredRow,
} from "#sdk";
import { help, logEvents } from "./text.ts";
import { compare, lastZxid, formatZxid, type History, type Transaction } from "./history.ts";
import type { ZabMessage } from "./messages.ts";
import { EMPTY, type Server, type Stored } from "./state.ts";

function upTo(history: History | null): string {
  if (!history) return "no history";
  const last = lastZxid(history);
  return last.epoch === 0 ? "empty" : `up to ${formatZxid(last)}`;
}

/** The values whose colors are closest to the two customers’ shirts. */
const BUYER_INKS: Readonly<Record<NodeId, string>> = { c1: "3", c2: "4" };

/** Returns the value that colors a sale, both in flight and in a history. The crash drill’s sales have no buyer. */
const inkOf = ({ request }: Transaction): string => BUYER_INKS[request?.client ?? ""] ?? "0";

const opening = { glyph: "triangle", tone: "candidate", legend: "new leader" } as const;
const answer = { glyph: "circle", tone: "follower", legend: "answer" } as const;
const commit = { glyph: "star", tone: "leader", legend: "commit" } as const;

/** The labels are in plain words. The lesson’s reference gives the paper’s name for each message. */
const messages: MessageStyles<ZabMessage> = {
  Nominate: { ...opening, label: "follow me?" },
  CEpoch: {
    ...answer,
    label: ({ epoch, gap }) => (gap ? "no, I missed a sale" : `I’m in epoch ${epoch}`),
  },
  NewEpoch: { ...opening, label: ({ epoch }) => `join epoch ${epoch}?` },
  AckEpoch: { ...answer, label: ({ history }) => `my history: ${upTo(history)}` },
  NewLeader: { ...opening, label: "copy my history" },
  AckLeader: { ...answer, label: "copied" },
  CommitLeader: { ...commit, label: "sales are open" },
  Propose: {
    glyph: "square",
    tone: "leader",
    label: ({ transaction: { value, request } }) =>
      request ? `seat ${value} for ${request.client}` : `seat ${value}`,
    varies: ({ transaction }) => ({ value: inkOf(transaction) }),
    legend: "proposal",
  },
  Ack: { ...answer, label: ({ zxid }) => `stored ${formatZxid(zxid)}` },
  Commit: { ...commit, label: ({ zxid }) => `commit ${formatZxid(zxid)}` },
  Ping: { glyph: "ring", tone: "leader", label: "ping", legend: "ping" },
};

const candidate = { tone: "candidate", shape: "dashed", legend: "wants to lead" } as const;
const follower = { tone: "follower", shape: "circle", ring: "leaderTimeout" } as const;

const stateStyles = {
  broadcast: { role: "leader", tone: "leader", shape: "hexagon", isLeader: true, legend: "leader" },
  following: { ...follower, role: "follower", legend: "follower" },
  joining: { ...follower, role: "joining", shape: "dashed", legend: "joining a leader" },
  looking: { role: "looking", tone: "follower", shape: "dashed", ring: "electionTimeout" },
  election: { ...candidate, role: "election" },
  discovery: { ...candidate, role: "discovery" },
  synchronization: { ...candidate, role: "sync" },
  stopped: stoppedStyle,
} satisfies Record<string, StateStyle>;

/** How many of a history’s last entries a server shows. */
const SHOWN = 3;

const GAP: StoredRow = {
  value: "2",
  text: "gap",
  pending: true,
  conflict: true,
  title: "A change is missing here",
};

/** Returns a row for each of the last few seats. Each increment adds 1, so a skipped value of x is drawn as a gap. */
function rowsOf({ history: { snapshot, transactions }, state }: Stored): StoredRow[] {
  const rows: StoredRow[] = [];
  for (const transaction of transactions) {
    const { zxid, value, request } = transaction;
    while (snapshot.value + rows.length + 1 < value) rows.push(GAP);
    const delivered = compare(zxid, state.zxid) <= 0;
    rows.push({
      value: inkOf(transaction),
      text: request ? `${formatZxid(zxid)} ${request.client}` : formatZxid(zxid),
      title: `${formatZxid(zxid)} sells seat ${value} (${delivered ? "applied" : "stored"})`,
      pending: !delivered,
    });
  }
  return rows.slice(-SHOWN);
}

/** The status line for each state in which a server can’t answer reads. In the others, it shows the sales. */
const PHASES: Readonly<Record<string, string>> = {
  looking: "no leader",
  joining: "catching up",
  election: "election",
  discovery: "discovery",
  synchronization: "synchronizing",
  stopped: "stopped",
};

function statusOf(
  { state: { value, length }, acceptedEpoch, currentEpoch }: Server,
  stateName: string,
): Pick<NodeView, "caption" | "severity"> {
  if (value > length)
    return { caption: `${value} sold, ${value - length} missing`, severity: "bad" };
  if (stateName === "joining" && acceptedEpoch > currentEpoch) return { caption: "promised" };
  return { caption: PHASES[stateName] ?? plural(value, "{n} seat sold", "{n} seats sold") };
}

function stored(server: Stored) {
  const { acceptedEpoch, currentEpoch, history, state } = server;
  const title = `has promised epoch ${acceptedEpoch}`;
  return {
    badge: { text: String(acceptedEpoch), epoch: acceptedEpoch, title },
    cells: history.transactions.map(({ zxid, value }, i) => {
      const settled = compare(zxid, state.zxid) <= 0;
      return {
        text: formatZxid(zxid),
        value: `x=${value}`,
        column: String(history.snapshot.length + i + 1),
        epoch: zxid.epoch,
        settled,
        title: `${formatZxid(zxid)} sets x to ${value}${settled ? ", delivered" : ""}`,
      };
    }),
    rows: rowsOf(server),
    fields: onDisk({
      acceptedEpoch,
      currentEpoch,
      history: upTo(history),
      delivered: formatZxid(state.zxid),
      x: state.value,
    }),
  };
}

const plainMessage = createMessageRenderer(messages);

/** What a space-time diagram calls the messages of a takeover. */
const MARKS: Readonly<Record<string, string>> = {
  CEpoch: "my epoch",
  NewEpoch: "new epoch",
  AckEpoch: "my history",
  NewLeader: "copy this",
  AckLeader: "copied",
  CommitLeader: "commit",
};

const message: NodeRenderer["message"] = (sent) => {
  const view = plainMessage(sent);
  const reply = sent as ClientReply;
  if (reply.type === "ClientReply" && reply.ok)
    return { ...view, label: plural(Number(reply.value), "{n} seat sold", "{n} seats sold") };
  const request = sent as ZabMessage;
  if (request.type === "ClientRequest")
    return { ...view, label: request.operation.f === "read" ? "how many sold?" : "one seat" };
  const mark = MARKS[request.type];
  return mark ? { ...view, mark } : view;
};

const plainClient = clientRenderer(message);

/** A customer, who says which seat their latest request bought. */
const client: NodeRenderer = {
  ...plainClient,
  request: ({ f }) => (f === "read" ? "count seats" : "buy a seat"),
  answer({ operation, outcome, value }) {
    if (outcome !== "ok") return { note: undefined };
    return operation.f === "increment"
      ? { text: `Got seat ${String(value)}!`, note: undefined }
      : { text: plural(Number(value), "{n} seat sold", "{n} seats sold") };
  },
  view(state, node) {
    const { value, context } = state as { value: unknown; context: ClientContext };
    const { last, operation } = context;
    const bought = last?.outcome === "ok" && last.operation.f === "increment";
    const seat = bought ? `Seat ${String(last.value)}` : null;
    const request = operation?.f === "read" ? "How many sold?" : "One seat, please";
    const caption = value === "idle" ? seat : request;
    return {
      ...plainClient.view(state, node),
      ...(caption !== null && { caption }),
    };
  },
};

export const renderers = {
  client,
  server: createRenderer<Server, Stored>({
    body: "database",
    room: { rows: SHOWN },
    stateStyles,
    logEvents,
    help,
    message,
    view(server, stateName) {
      const { fields, ...view } = stored(server);
      return {
        ...view,
        ...statusOf(server, stateName),
        fields: [...fields, ...inMemory({ follows: server.leader })],
      };
    },
    down: (disk) => stored({ ...EMPTY, ...disk }),
  }),
};

export const legend = createLegend([stateStyles, { clientLook: clientStyle }], messages);
