/** How replicas, clients and what goes between them show. Under each replica stand its register, and pt, l and c of its last event. */
import type { Message } from "../../kernel/behavior.ts";
import { describeOperation, printValue } from "../../kernel/operation.ts";
import type { Badge, Cell, Field, MessageView, Presenter } from "../../sdk/view/view.ts";
import { workloadLabel } from "../client-view.ts";
import { inMemory, legendOf, messageView, onDisk, presenterOf } from "../look.ts";
import type { MessageLooks, ModeLook } from "../look.ts";
import type { ClientContext } from "./client.ts";
import { printHLC, printTime, tellHLC, unpack, type HLC } from "./clock.ts";
import { help, rowHelp } from "./en/help.ts";
import type { StoreMessage, Version } from "./messages.ts";
import { notes } from "./en/notes.ts";
import { isHybrid, unconfirmed, type ReplicaContext, type ReplicaDisk } from "./state.ts";

// ── Messages ──────────────────────────────────────────────────────────────────────────────────────────────────

const stampOf = (at: HLC | null) => (at === null ? "no timestamp" : printHLC(at));
/** A client may bring no timestamp: then nothing is said of it. */
const stamped = (at: HLC | null, what: string) => (at === null ? what : `${printHLC(at)}: ${what}`);

const messages: MessageLooks<StoreMessage> = {
  Read: {
    ...{ glyph: "diamond", tone: "client", means: "Read, Write" },
    label: ({ at, key }) => stamped(at, `Read ${key}`),
  },
  Write: {
    ...{ glyph: "diamond", tone: "client" },
    label: ({ at, key, value }) => stamped(at, `Write ${key}=${value}`),
  },
  Reply: {
    ...{ glyph: "circle", tone: "client", means: "Reply" },
    label: ({ at, f, version }) =>
      `${stampOf(at)}: ${f === "write" ? "done" : (version?.value ?? "nothing")}`,
  },
  Replicate: {
    ...{ glyph: "square", tone: "leader", means: "Replicate" },
    label: ({ at, key, version }) => `${stampOf(at)}: ${key}=${version.value}`,
  },
  Ack: {
    ...{ glyph: "circle", tone: "follower", means: "Ack" },
    label: ({ at }) => `${stampOf(at)}: Ack`,
  },
};

const look = messageView(messages);

function viewMessage(message: Message): MessageView {
  const store = message as StoreMessage;
  const fields = [
    { name: "sent at", value: stampOf(store.at) },
    ...("key" in store ? [{ name: "key", value: store.key }] : []),
    ...("version" in store && store.version !== null
      ? [{ name: "version", value: describeVersion(store.version) }]
      : []),
  ];
  return { ...look(message), fields };
}

function describeVersion({ value, stamp }: Version): string {
  return `${value}, ${printHLC(unpack(stamp.counter))} by ${stamp.by}`;
}

// ── Replicas ──────────────────────────────────────────────────────────────────────────────────────────────────

const hybridLook: ModeLook = {
  role: "replica",
  tone: "follower",
  shape: "circle",
  means: "replica, on hybrid time",
};
const physicalLook: ModeLook = {
  role: "replica",
  tone: "candidate",
  shape: "dashed",
  means: "replica, on its clock alone",
};
const replicaModes = {
  settled: hybridLook,
  spreading: { role: "replica", tone: "leader", shape: "circle" },
} as const;

/** How far hybrid time is ahead of the own clock, in seconds. */
function badgeOf({ clock, pt }: ReplicaContext): Badge {
  const ahead = clock.l - pt;
  return {
    text: ahead <= 0 ? "=" : `+${(ahead / 1_000).toFixed(1)}`,
    title:
      ahead <= 0
        ? "l is what its own clock showed at its last event"
        : `l was ${ahead} ms ahead of its own clock at its last event`,
  };
}

/** The clock’s reading at the last event, and the timestamp that it was given. */
function captionOf({ clock, pt }: ReplicaContext): string {
  return `pt ${printTime(pt)} · l ${printTime(clock.l)} · c ${clock.c}`;
}

function cellsOf({ registers = {}, owed = {} }: Partial<ReplicaDisk>): Cell[] {
  return Object.entries(registers).map(([key, version]): Cell => {
    const at = printHLC(unpack(version.stamp.counter));
    const waiting = Object.keys(owed).filter((peer) => owed[peer]!.includes(key));
    const what = `${key} = ${version.value}, stamped ${at} by ${version.stamp.by}`;
    return {
      ...{
        text: `${key}=${version.value}`,
        value: tellHLC(unpack(version.stamp.counter)),
        column: key,
        epoch: colourOf(version),
      },
      settled: waiting.length === 0,
      title: waiting.length === 0 ? what : `${what}; not yet confirmed by ${waiting.join(" ")}`,
    };
  });
}

/** Writes of one client after another get different colours of the cycle of eight, those of two clients too. */
function colourOf({ client, op }: Version): number {
  return (op + 3 * Number(client.replace(/\D/g, ""))) % 8;
}

function durableFields(
  { clock, pt, registers = {} }: Partial<ReplicaDisk>,
  hybrid: boolean,
): Field[] {
  if (clock === undefined || pt === undefined) return [];
  const { l, c } = clock;
  return [
    ...onDisk({ pt: `${printTime(pt)} s` }),
    ...(hybrid ? onDisk({ l: `${printTime(l)} s`, c, "l − pt": `${l - pt} ms` }) : []),
    ...Object.entries(registers).flatMap(([key, version]) =>
      onDisk([key, describeVersion(version), rowHelp.key]),
    ),
  ];
}

export const replicaPresenter = presenterOf<ReplicaContext, ReplicaDisk>({
  modes: replicaModes,
  notes,
  help,
  message: viewMessage,
  view(replica) {
    const hybrid = isHybrid(replica);
    const open = unconfirmed(replica).map(([peer, key]) => `${peer} ${key}`);
    const { means: _, ...shown } = hybrid ? hybridLook : physicalLook;
    return {
      ...shown,
      ...(hybrid ? { badge: badgeOf(replica) } : {}),
      // Before its first event it has read no clock.
      ...(hybrid && replica.pt > 0 ? { caption: captionOf(replica) } : {}),
      ...(open.length > 0 ? { ring: "resend" } : {}),
      cells: cellsOf(replica),
      fields: [
        ...durableFields(replica, hybrid),
        ...onDisk({ unconfirmed: open.join(", ") || "nothing" }),
      ],
    };
  },
  down: (disk) => ({ cells: cellsOf(disk), fields: durableFields(disk, true) }),
});

// ── Clients ───────────────────────────────────────────────────────────────────────────────────────────────────

const clientLook = { role: "client", tone: "client", shape: "rounded", means: "client" } as const;

const client = presenterOf<ClientContext>({
  modes: { idle: clientLook, asking: clientLook },
  notes,
  help,
  message: viewMessage,
  view(context, mode) {
    const { op, operation, seen, target, knobs, queue } = context;
    const caption = mode === "asking" ? `${describeOperation(operation!)} …` : outcomeOf(context);
    return {
      ...(caption === undefined ? {} : { caption }),
      fields: [
        ...onDisk({ operations: op, "has met": seen === null ? "nothing yet" : printHLC(seen) }),
        ...inMemory({
          asks: target,
          workload: workloadLabel(knobs),
          waiting: queue.map(describeOperation).join(", ") || null,
        }),
      ],
    };
  },
});

export const clientPresenter = {
  ...client,
  tone: (mode: string) => (mode === "asking" ? "client" : "plain"),
} satisfies Presenter;

/** What became of its last operation. */
function outcomeOf({ last }: ClientContext): string | undefined {
  if (!last) return undefined;
  const asked = describeOperation(last.operation);
  if (last.outcome !== "ok") return `${asked}: no answer`;
  return last.operation.f === "read"
    ? `${asked} = ${last.value === null ? "nothing" : printValue(last.value)}`
    : `${asked}: done`;
}

export const storeLegend = legendOf([{ hybridLook, physicalLook, clientLook }], messages);
