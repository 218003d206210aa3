/** How replicas, clients and what goes between them show. Each replica shows its register and the pt, l, and c of its last event. */
import {
  describeOperation,
  formatValue,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  workloadLabel,
  type Badge,
  type Cell,
  type Field,
  type Message,
  type MessageStyles,
  type MessageView,
  type NodeRenderer,
  type StateStyle,
} from "#sdk";
import type { ClientContext } from "./client.ts";
import { formatHLC, formatTime, describeHLC, unpack, type HLC } from "./clock.ts";
import { help, logEvents, rowHelp } from "./text.ts";
import type { StoreMessage, Version } from "./messages.ts";
import { isHybrid, unconfirmed, type ReplicaContext, type ReplicaDisk } from "./state.ts";

// ── Messages ──────────────────────────────────────────────────────────────────────────────────────────────────

const stampOf = (at: HLC | null) => (at === null ? "no timestamp" : formatHLC(at));
/** A client may bring no timestamp: then nothing is said of it. */
const stamped = (at: HLC | null, what: string) =>
  at === null ? what : `${formatHLC(at)}: ${what}`;

const messages: MessageStyles<StoreMessage> = {
  Read: {
    ...{ glyph: "diamond", tone: "client", legend: "Read, Write" },
    label: ({ at, key }) => stamped(at, `Read ${key}`),
  },
  Write: {
    ...{ glyph: "diamond", tone: "client" },
    label: ({ at, key, value }) => stamped(at, `Write ${key}=${value}`),
  },
  Reply: {
    ...{ glyph: "circle", tone: "client", legend: "Reply" },
    label: ({ at, f, version }) =>
      `${stampOf(at)}: ${f === "write" ? "done" : (version?.value ?? "nothing")}`,
  },
  Replicate: {
    ...{ glyph: "square", tone: "leader", legend: "Replicate" },
    label: ({ at, key, version }) => `${stampOf(at)}: ${key}=${version.value}`,
  },
  Ack: {
    ...{ glyph: "circle", tone: "follower", legend: "Ack" },
    label: ({ at }) => `${stampOf(at)}: Ack`,
  },
};

const style = createMessageRenderer(messages);

function viewMessage(message: Message): MessageView {
  const store = message as StoreMessage;
  const fields = [
    { name: "sent at", value: stampOf(store.at) },
    ...("key" in store ? [{ name: "key", value: store.key }] : []),
    ...("version" in store && store.version !== null
      ? [{ name: "version", value: describeVersion(store.version) }]
      : []),
  ];
  return { ...style(message), fields };
}

function describeVersion({ value, stamp }: Version): string {
  return `${value}, ${formatHLC(unpack(stamp.counter))} by ${stamp.by}`;
}

// ── Replicas ──────────────────────────────────────────────────────────────────────────────────────────────────

const hybridStyle: StateStyle = {
  role: "replica",
  tone: "follower",
  shape: "circle",
  legend: "replica, on hybrid time",
};
const physicalStyle: StateStyle = {
  role: "replica",
  tone: "candidate",
  shape: "dashed",
  legend: "replica, on its clock alone",
};
const replicaStyles = {
  settled: hybridStyle,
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
  return `pt ${formatTime(pt)} · l ${formatTime(clock.l)} · c ${clock.c}`;
}

function cellsOf({ registers = {}, owed = {} }: Partial<ReplicaDisk>): Cell[] {
  return Object.entries(registers).map(([key, version]): Cell => {
    const at = formatHLC(unpack(version.stamp.counter));
    const waiting = Object.keys(owed).filter((peer) => owed[peer]!.includes(key));
    const what = `${key} = ${version.value}, stamped ${at} by ${version.stamp.by}`;
    return {
      ...{
        text: `${key}=${version.value}`,
        value: describeHLC(unpack(version.stamp.counter)),
        column: key,
        epoch: colorOf(version),
      },
      settled: waiting.length === 0,
      title: waiting.length === 0 ? what : `${what}; not yet confirmed by ${waiting.join(" ")}`,
    };
  });
}

/** Writes of one client after another get different colours of the cycle of eight, those of two clients too. */
function colorOf({ client, op }: Version): number {
  return (op + 3 * Number(client.replace(/\D/g, ""))) % 8;
}

function durableFields(
  { clock, pt, registers = {} }: Partial<ReplicaDisk>,
  hybrid: boolean,
): Field[] {
  if (clock === undefined || pt === undefined) return [];
  const { l, c } = clock;
  return [
    ...onDisk({ pt: `${formatTime(pt)} s` }),
    ...(hybrid ? onDisk({ l: `${formatTime(l)} s`, c, "l − pt": `${l - pt} ms` }) : []),
    ...Object.entries(registers).flatMap(([key, version]) =>
      onDisk([key, describeVersion(version), rowHelp.key]),
    ),
  ];
}

export const replicaRenderer = createRenderer<ReplicaContext, ReplicaDisk>({
  body: "database",
  stateStyles: replicaStyles,
  logEvents,
  help,
  message: viewMessage,
  view(replica) {
    const hybrid = isHybrid(replica);
    const open = unconfirmed(replica).map(([peer, key]) => `${peer} ${key}`);
    const { legend: _, ...shown } = hybrid ? hybridStyle : physicalStyle;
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

const clientStyle = { role: "client", tone: "client", shape: "rounded", legend: "client" } as const;

const client = createRenderer<ClientContext>({
  body: "user",
  stateStyles: { idle: clientStyle, asking: clientStyle },
  logEvents,
  help,
  message: viewMessage,
  view(context, stateName) {
    const { op, operation, seen, target, parameters, queue } = context;
    const caption =
      stateName === "asking" ? `${describeOperation(operation!)} …` : outcomeOf(context);
    return {
      ...(caption === undefined ? {} : { caption }),
      fields: [
        ...onDisk({ operations: op, "has met": seen === null ? "nothing yet" : formatHLC(seen) }),
        ...inMemory({
          asks: target,
          workload: workloadLabel(parameters),
          waiting: queue.map(describeOperation).join(", ") || null,
        }),
      ],
    };
  },
});

export const clientRenderer = {
  ...client,
  tone: (stateName: string) => (stateName === "asking" ? "client" : "plain"),
} satisfies NodeRenderer;

/** What became of its last operation. */
function outcomeOf({ last }: ClientContext): string | undefined {
  if (!last) return undefined;
  const description = describeOperation(last.operation);
  if (last.outcome !== "ok") return `${description}: no answer`;
  return last.operation.f === "read"
    ? `${description} = ${last.value === null ? "nothing" : formatValue(last.value)}`
    : `${description}: done`;
}

export const storeLegend = createLegend(
  [{ hybridLook: hybridStyle, physicalLook: physicalStyle, clientLook: clientStyle }],
  messages,
);
