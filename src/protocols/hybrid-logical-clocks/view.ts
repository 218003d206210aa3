/**
 * How nodes and messages look. A replica shows its value, that value's timestamp, its wall clock, and the time that
 * its hybrid clock remembers, if that was ahead.
 */
import {
  describeOperation,
  formatValue,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  workloadLabel,
  valueColor,
  type Cell,
  type Field,
  type Message,
  type MessageStyles,
  type MessageView,
  type NodeRenderer,
  type NodeView,
  type StateStyle,
} from "#sdk";
import type { ClientContext } from "./client.ts";
import { formatHLC, formatTime, describeHLC, unpack, type HLC } from "./clock.ts";
import { help, logEvents, rowHelp } from "./text.ts";
import type { StoreMessage, Version } from "./messages.ts";
import { isHybrid, unconfirmed, type ReplicaContext, type ReplicaDisk } from "./state.ts";

// ── Messages ──────────────────────────────────────────────────────────────────────────────────────────────────

const stampOf = (at: HLC | null) => (at === null ? "no timestamp" : formatHLC(at));
const withStamp = (text: string, at: HLC | null) =>
  at === null ? text : `${text} · ${describeHLC(at)}`;
const timestampOf = ({ stamp }: Version) => unpack(stamp.counter);

const messages: MessageStyles<StoreMessage> = {
  Read: { glyph: "diamond", tone: "client", label: ({ at }) => withStamp("Read", at) },
  Write: {
    glyph: "diamond",
    tone: "client",
    label: ({ at, value }) => withStamp(`Write ${value}`, at),
    varies: ({ value }) => ({ value }),
  },
  Reply: {
    glyph: "circle",
    tone: "client",
    label: ({ f, version }) => (f === "write" ? "saved" : (version?.value ?? "nothing")),
  },
  Replicate: {
    glyph: "square",
    tone: "leader",
    label: ({ version }) => withStamp(version.value, timestampOf(version)),
    varies: ({ version }) => ({ value: version.value }),
  },
  Ack: { glyph: "circle", tone: "follower", label: () => "Ack" },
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

const replicaStyle: StateStyle = {
  role: "replica",
  tone: "follower",
  shape: "circle",
  legend: "replica",
};
const replicaStyles = {
  settled: replicaStyle,
  spreading: { role: "replica", tone: "leader", shape: "circle" },
} as const;

/** In the child's story, these prices are the zoo and the pool, and any other is the park. */
const CHILD_SUBJECTS: Readonly<Record<string, "puppy" | "beach">> = {
  $800: "puppy",
  $700: "beach",
};

/** Shows a version as a priced TV and a row with its timestamp, in the same color. */
function partsOf({ registers = {} }: Partial<ReplicaDisk>): Pick<NodeView, "rows" | "photos"> {
  const versions = Object.values(registers);
  return {
    rows: versions.map((version) => ({
      value: version.value,
      title: describeVersion(version),
      text: `at ${describeHLC(timestampOf(version))}`,
    })),
    photos: versions.map(({ value }) => ({
      value,
      label: value,
      subject: "television",
      childSubject: CHILD_SUBJECTS[value] ?? "seesaw",
    })),
  };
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
        epoch: valueColor(version.value),
      },
      settled: waiting.length === 0,
      title: waiting.length === 0 ? what : `${what}; not yet acknowledged by ${waiting.join(" ")}`,
    };
  });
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
  room: { rows: 1, photos: 1, clock: true },
  stateStyles: replicaStyles,
  logEvents,
  help,
  message: viewMessage,
  view(replica) {
    const hybrid = isHybrid(replica);
    const open = unconfirmed(replica).map(([peer, key]) => `${peer} ${key}`);
    return {
      tone: replicaStyle.tone,
      ...(hybrid &&
        replica.clock.l > replica.pt && {
          caption: `remembers ${describeHLC({ ...replica.clock, c: 0 })}`,
        }),
      ...partsOf(replica),
      cells: cellsOf(replica),
      fields: [
        ...durableFields(replica, hybrid),
        ...onDisk({ unconfirmed: open.join(", ") || "nothing" }),
      ],
    };
  },
  down: (disk) => ({ ...partsOf(disk), cells: cellsOf(disk), fields: durableFields(disk, true) }),
});

// ── Clients ───────────────────────────────────────────────────────────────────────────────────────────────────

const clientStyle = { role: "client", tone: "client", shape: "rounded", legend: "client" } as const;

const client = createRenderer<ClientContext>({
  body: "user",
  room: {},
  stateStyles: { idle: clientStyle, asking: clientStyle },
  logEvents,
  help,
  message: viewMessage,
  view(context, stateName) {
    const { op, operation, seen, target, parameters, queue } = context;
    const caption = stateName === "asking" ? requestOf(operation!) : outcomeOf(context);
    return {
      ...(caption === undefined ? {} : { caption }),
      fields: [
        ...onDisk({
          operations: op,
          "highest seen": seen === null ? "nothing yet" : formatHLC(seen),
        }),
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
  request: ({ f, value }) => (f === "read" ? "check the price" : `save ${formatValue(value)}`),
  tone: (stateName: string) => (stateName === "asking" ? "client" : "plain"),
} satisfies NodeRenderer;

/** Describes the request that the client is waiting for. */
function requestOf({ f, value }: NonNullable<ClientContext["operation"]>): string {
  return f === "read" ? "Checking…" : `Saving ${formatValue(value)}`;
}

/** Describes the outcome of the client's last operation. */
function outcomeOf({ last }: ClientContext): string | undefined {
  if (!last) return undefined;
  const description = describeOperation(last.operation);
  if (last.outcome !== "ok") return `${description}: no answer`;
  return last.operation.f === "read"
    ? `${description} = ${last.value === null ? "nothing" : formatValue(last.value)}`
    : `${description}: done`;
}

export const storeLegend = createLegend([{ replicaStyle, clientStyle }], messages);
