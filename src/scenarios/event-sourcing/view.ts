/** How the nodes and their messages show. */
import type { Cell, Presenter } from "../../sdk/view/view.ts";
import { clientLook, clientPresenter } from "../../protocols/client-view.ts";
import { inMemory, legendOf, messageView, onDisk, presenterOf } from "../../protocols/look.ts";
import type { MessageLooks, ModeLook } from "../../protocols/look.ts";
import { plural } from "../../text/plural.ts";
import { printAmount, printMoney, type AccountEvent } from "./account.ts";
import { help } from "./en/help.ts";
import { notes } from "./en/notes.ts";
import type { Handler } from "./handler.ts";
import { HANDLER, QUEUE, STORE, VIEW, type Message } from "./messages.ts";
import type { Projected, Projection } from "./projection.ts";
import type { Queue } from "./queue.ts";
import type { Store, Stored } from "./store.ts";

interface Events {
  readonly events: readonly AccountEvent[];
}

const count = ({ events }: Events): string => plural(events.length, "{n} event", "{n} events");
const tell = ({ version, amount }: AccountEvent): string => `v${version}: ${printAmount(amount)}`;
const carried = (all: Events): string =>
  all.events.length === 1 ? tell(all.events[0]!) : count(all);

const messages: MessageLooks<Message> = {
  Load: { glyph: "ring", tone: "follower", label: "load", means: "load, fetch" },
  Stream: {
    glyph: "circle",
    tone: "leader",
    label: (stream) => (stream.snapshot ? `snapshot + ${count(stream)}` : count(stream)),
    means: "the account’s events",
  },
  Append: {
    glyph: "square",
    tone: "follower",
    label: ({ event }) => `${printAmount(event.amount)} after v${event.version - 1}`,
    means: "append",
  },
  Appended: {
    glyph: "bar",
    tone: "leader",
    label: ({ version }) => `saved as v${version}`,
    means: "saved",
  },
  Conflict: { glyph: "cross", tone: "leader", label: "conflict", means: "conflict" },
  Snapshot: {
    glyph: "star",
    tone: "follower",
    label: ({ account }) => `snapshot v${account.version}`,
    means: "snapshot",
  },
  Publish: { glyph: "triangle", tone: "candidate", label: carried, means: "published events" },
  Published: { glyph: "bar", tone: "candidate", label: "queued", means: "queued" },
  Fetch: { glyph: "ring", tone: "follower", label: "fetch" },
  Batch: { glyph: "triangle", tone: "candidate", label: carried },
};
const message = messageView(messages);
const shared = { notes, message, help };

const app: ModeLook = {
  role: "handler",
  tone: "follower",
  shape: "circle",
  means: "command handler",
};
const log: ModeLook = {
  role: "log",
  tone: "leader",
  shape: "square",
  means: "event store",
};
const broker: ModeLook = { role: "broker", tone: "candidate", shape: "square", means: "queue" };
const reader: ModeLook = {
  role: "projection",
  tone: "candidate",
  shape: "circle",
  means: "projection",
};

/** So many events stand below a node. */
const SHOWN = 6;

const cellsOf = (events: readonly AccountEvent[], open: readonly AccountEvent[] = []): Cell[] =>
  events.slice(-SHOWN).map((event) => ({
    text: printAmount(event.amount),
    settled: !open.includes(event),
    title: tell(event) + (open.includes(event) ? ", still in the outbox" : ""),
  }));

const handler = presenterOf<Handler>({
  ...shared,
  modes: {
    idle: app,
    deciding: app,
    loading: { ...app, ring: "patience" },
    appending: { ...app, ring: "patience" },
  },
  view: ({ account: { balance, version }, command }, mode) => ({
    ...(mode === "appending" && { caption: `sees ${printMoney(balance)} at v${version}` }),
    fields: inMemory({ command: mode === "idle" ? "none" : printAmount(command!.amount) }),
  }),
});

const stored = ({ log = [], outbox = [], snapshot }: Partial<Stored>) => ({
  cells: cellsOf(log, outbox),
  fields: onDisk({
    version: log.length,
    outbox: outbox.length === 0 ? "empty" : carried({ events: outbox }),
    snapshot: snapshot ? `${printMoney(snapshot.balance)} at v${snapshot.version}` : "none",
  }),
});

const store = presenterOf<Store, Stored>({
  ...shared,
  modes: { idle: log, relaying: { ...log, ring: "resend" } },
  view: (here) => ({
    ...stored(here),
    caption: `v${here.log.length}${here.outbox.length > 0 ? `, ${here.outbox.length} in the outbox` : ""}`,
  }),
  down: stored,
});

const queued = ({ events = [] }: Partial<Queue>) => ({
  cells: cellsOf(events),
  fields: onDisk({ entries: events.length }),
});

const queue = presenterOf<Queue, Queue>({
  ...shared,
  modes: { idle: broker, awaited: broker },
  view: queued,
  down: queued,
});

const projected = ({ balance = 0, version = 0, offset = 0 }: Partial<Projected>) =>
  onDisk({ balance, version, offset });

const projection = presenterOf<Projection, Projected>({
  ...shared,
  modes: { idle: reader, applying: { ...reader, ring: "work" } },
  view: (here) => ({
    caption: `balance ${printMoney(here.balance)} at v${here.version}`,
    ...(here.backlog.length > 0 && {
      badge: { text: String(here.backlog.length), title: "events that it has yet to apply" },
    }),
    fields: [...projected(here), ...inMemory({ backlog: here.backlog.length })],
  }),
  down: (disk) => ({ fields: projected(disk) }),
});

export const presenters: Readonly<Record<string, Presenter>> = {
  [HANDLER]: handler,
  [STORE]: store,
  [QUEUE]: queue,
  [VIEW]: projection,
  client: clientPresenter(message),
};

export const legend = legendOf([{ app, log, broker, reader, clientLook }], messages);
