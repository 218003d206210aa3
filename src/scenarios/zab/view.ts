/** How servers, clients and their messages show. */
import type { Presenter } from "../../sdk/view/view.ts";
import { clientLook, clientPresenter } from "../../protocols/client-view.ts";
import type { ClientContext } from "../../protocols/client.ts";
import { stoppedLook } from "../../protocols/crash-drill.ts";
import { inMemory, legendOf, messageView, onDisk, presenterOf } from "../../protocols/look.ts";
import type { MessageLooks, ModeLook } from "../../protocols/look.ts";
import { help } from "./en/help.ts";
import { notes } from "./en/notes.ts";
import { compare, lastZxid, printZxid, type History } from "./history.ts";
import type { ZabMessage } from "./messages.ts";
import { EMPTY, type Server, type Stored } from "./state.ts";

function upTo(history: History | null): string {
  if (!history) return "no history";
  const last = lastZxid(history);
  return last.epoch === 0 ? "empty" : `up to ${printZxid(last)}`;
}

const opening = { glyph: "triangle", tone: "candidate", means: "new leader" } as const;
const answer = { glyph: "circle", tone: "follower", means: "answer" } as const;
const commit = { glyph: "star", tone: "leader", means: "commit" } as const;

const messages: MessageLooks<ZabMessage> = {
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
    label: ({ transaction }) => `PROPOSE ${printZxid(transaction.zxid)} x=${transaction.value}`,
    means: "proposal",
  },
  Ack: { ...answer, label: ({ zxid }) => `ACK ${printZxid(zxid)}` },
  Commit: { ...commit, label: ({ zxid }) => `COMMIT ${printZxid(zxid)}` },
  Ping: { glyph: "ring", tone: "leader", label: "ping", means: "ping" },
};

const rising = { tone: "candidate", shape: "dashed", means: "wants to lead" } as const;
const follower = { tone: "follower", shape: "circle", ring: "leaderTimeout" } as const;

const modes = {
  broadcast: { role: "leader", tone: "leader", shape: "hexagon", crown: true, means: "leader" },
  following: { ...follower, role: "follower", means: "follower" },
  joining: { ...follower, role: "joining", shape: "dashed", means: "joins a leader" },
  looking: { role: "looking", tone: "plain", shape: "circle", ring: "electionTimeout" },
  election: { ...rising, role: "election" },
  discovery: { ...rising, role: "discovery" },
  synchronisation: { ...rising, role: "sync" },
  stopped: stoppedLook,
} satisfies Record<string, ModeLook>;

function stored({ acceptedEpoch, currentEpoch, history, state }: Stored) {
  const title = `has promised epoch ${acceptedEpoch}`;
  return {
    badge: { text: String(acceptedEpoch), epoch: acceptedEpoch, title },
    cells: history.transactions.map(({ zxid, value }, i) => {
      const settled = compare(zxid, state.zxid) <= 0;
      return {
        text: printZxid(zxid),
        value: `x=${value}`,
        column: String(history.snapshot.length + i + 1),
        epoch: zxid.epoch,
        settled,
        title: `${printZxid(zxid)} sets x to ${value}${settled ? ", delivered" : ""}`,
      };
    }),
    fields: onDisk({
      acceptedEpoch,
      currentEpoch,
      history: upTo(history),
      delivered: printZxid(state.zxid),
      x: state.value,
    }),
  };
}

const plainMessage = messageView(messages);

/** In a space–time diagram, the messages of the three phases bear their names. */
const message: Presenter["message"] = (sent) => {
  const view = plainMessage(sent);
  const mark = /^[A-Z-]+/.exec(view.label)?.[0];
  return mark ? { ...view, mark } : view;
};

const plainClient = clientPresenter(message);

/** Also says which number an increment has brought. */
const client: Presenter = {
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

export const presenters = {
  client,
  server: presenterOf<Server, Stored>({
    modes,
    notes,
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

export const legend = legendOf([modes, { clientLook }], messages);
