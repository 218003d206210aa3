/** How servers, clients and their messages show. */
import {
  clientRenderer,
  clientStyle,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  stoppedStyle,
  type ClientContext,
  type MessageStyles,
  type NodeRenderer,
  type StateStyle,
} from "#sdk";
import { help, logEvents } from "./text.ts";
import { compare, lastZxid, formatZxid, type History } from "./history.ts";
import type { ZabMessage } from "./messages.ts";
import { EMPTY, type Server, type Stored } from "./state.ts";

function upTo(history: History | null): string {
  if (!history) return "no history";
  const last = lastZxid(history);
  return last.epoch === 0 ? "empty" : `up to ${formatZxid(last)}`;
}

const opening = { glyph: "triangle", tone: "candidate", legend: "new leader" } as const;
const answer = { glyph: "circle", tone: "follower", legend: "answer" } as const;
const commit = { glyph: "star", tone: "leader", legend: "commit" } as const;

const messages: MessageStyles<ZabMessage> = {
  Nominate: { ...opening, label: "follow me?" },
  CEpoch: { ...answer, label: ({ epoch }) => `CEPOCH ${epoch}` },
  NewEpoch: { ...opening, label: ({ epoch }) => `NEWEPOCH ${epoch}` },
  AckEpoch: { ...answer, label: ({ history }) => `ACK-E, ${upTo(history)}` },
  NewLeader: { ...opening, label: ({ epoch, history }) => `NEWLEADER ${epoch}, ${upTo(history)}` },
  AckLeader: { ...answer, label: "ACK-LD" },
  CommitLeader: { ...commit, label: "COMMIT-LD" },
  Propose: {
    glyph: "square",
    tone: "leader",
    label: ({ transaction }) => `PROPOSE ${formatZxid(transaction.zxid)} x=${transaction.value}`,
    legend: "proposal",
  },
  Ack: { ...answer, label: ({ zxid }) => `ACK ${formatZxid(zxid)}` },
  Commit: { ...commit, label: ({ zxid }) => `COMMIT ${formatZxid(zxid)}` },
  Ping: { glyph: "ring", tone: "leader", label: "ping", legend: "ping" },
};

const rising = { tone: "candidate", shape: "dashed", legend: "wants to lead" } as const;
const follower = { tone: "follower", shape: "circle", ring: "leaderTimeout" } as const;

const stateStyles = {
  broadcast: { role: "leader", tone: "leader", shape: "hexagon", isLeader: true, legend: "leader" },
  following: { ...follower, role: "follower", legend: "follower" },
  joining: { ...follower, role: "joining", shape: "dashed", legend: "joins a leader" },
  looking: { role: "looking", tone: "plain", shape: "circle", ring: "electionTimeout" },
  election: { ...rising, role: "election" },
  discovery: { ...rising, role: "discovery" },
  synchronisation: { ...rising, role: "sync" },
  stopped: stoppedStyle,
} satisfies Record<string, StateStyle>;

function stored({ acceptedEpoch, currentEpoch, history, state }: Stored) {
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

/** In a space–time diagram, the messages of the three phases bear their names. */
const message: NodeRenderer["message"] = (sent) => {
  const view = plainMessage(sent);
  const mark = /^[A-Z-]+/.exec(view.label)?.[0];
  return mark ? { ...view, mark } : view;
};

const plainClient = clientRenderer(message);

/** Also says which number an increment has brought. */
const client: NodeRenderer = {
  ...plainClient,
  view(state, node) {
    const view = plainClient.view(state, node);
    const { value, context } = state as { value: unknown; context: ClientContext };
    const done = value === "idle" && context.last?.outcome === "ok" ? context.last : null;
    return done?.operation.f === "increment"
      ? { ...view, caption: `increment = ${String(done.value)}` }
      : view;
  },
};

export const renderers = {
  client,
  server: createRenderer<Server, Stored>({
    body: "database",
    stateStyles,
    logEvents,
    help,
    message,
    view(server) {
      const { fields, ...view } = stored(server);
      const caption = `x = ${server.state.value}`;
      return { ...view, caption, fields: [...fields, ...inMemory({ follows: server.leader })] };
    },
    down: (disk) => stored({ ...EMPTY, ...disk }),
  }),
};

export const legend = createLegend([stateStyles, { clientLook: clientStyle }], messages);
