/** Draws the lock service, its clients, the storage, and their messages. */
import {
  formatSpan,
  inMemory,
  createLegend,
  messageFields,
  createMessageRenderer,
  onDisk,
  createRenderer,
  type Cell,
  type Field,
  type Message,
  type MessageStyles,
  type MessageView,
  type NodeRenderer,
  type NodeView,
  type StateStyle,
} from "#sdk";
import { help, logEvents } from "./text.ts";
import type { HolderContext } from "./holder-state.ts";
import type { LeaseMessage } from "./messages.ts";
import { DURABLE_LEASE, FENCING_TOKEN } from "./rules.ts";
import {
  expires,
  termOf,
  type Lease,
  type ServiceContext,
  type ServiceDisk,
} from "./service-state.ts";
import type { StorageContext, StorageDisk, AcceptedWrite } from "./storage-state.ts";

const messages: MessageStyles<LeaseMessage> = {
  Acquire: { glyph: "triangle", tone: "candidate", label: "Acquire", legend: "Acquire" },
  Grant: {
    glyph: "star",
    tone: "leader",
    label: ({ token }) => `Grant #${token}`,
    legend: "Grant, with a token",
  },
  Release: {
    glyph: "ring",
    tone: "client",
    label: ({ token }) => `Release #${token}`,
    legend: "Release",
  },
  Read: {
    glyph: "diamond",
    tone: "follower",
    label: ({ token }) => `Read #${token}`,
    legend: "Read and its answer",
  },
  Contents: { glyph: "diamond", tone: "follower", label: ({ value }) => `Count is ${value}` },
  Write: {
    glyph: "square",
    tone: "leader",
    label: ({ value, token }) => `Write ${value} #${token}`,
    legend: "Write",
  },
  Done: { glyph: "circle", tone: "leader", label: "Done", legend: "Done" },
  Refused: {
    glyph: "cross",
    tone: "crashed",
    label: ({ newest }) => `Rejected: seen #${newest}`,
    legend: "Rejected",
  },
};

const shown = createMessageRenderer(messages);

function message(sent: Message): MessageView {
  const fields = messageFields(sent).map(({ name, value }) => {
    if (value === "null") return { name, value: "never expires" };
    return { name, value: /^(asked|lease)$/.test(name) ? formatSpan(Number(value)) : value };
  });
  return { ...shown(sent), fields };
}

// ── The lock service ──────────────────────────────────────────────────────────────────────────────────────────

const service: StateStyle = {
  role: "service",
  tone: "follower",
  shape: "hexagon",
  legend: "lock service",
};
const serviceStyles = { waking: service, free: service, held: service };

function leaseFields(durable: boolean, lastToken: number, lease: Lease | null): Field[] {
  return (durable ? onDisk : inMemory)({
    "last token": lastToken,
    holder: lease === null ? "none" : lease.client,
  });
}

function leaseParts(lease: Lease | null, timed: boolean): Pick<NodeView, "lock"> {
  if (lease === null) return { lock: { holder: null } };
  const countdown = { until: lease.expires, span: lease.term };
  return { lock: { holder: lease.client, token: lease.token, ...(timed && { lease: countdown }) } };
}

function describeQueue({ waiting }: ServiceContext): string {
  const [next] = waiting;
  if (next === undefined) return "";
  return waiting.length === 1 ? `${next.client} is waiting` : `${waiting.length} are waiting`;
}

export const serviceRenderer = createRenderer<ServiceContext, ServiceDisk>({
  body: "server",
  room: { lock: true, rows: 1 },
  stateStyles: serviceStyles,
  logEvents,
  help,
  message,
  view(context) {
    const { lease, lastToken, waiting, rules } = context;
    const durable = rules[DURABLE_LEASE] !== false;
    return {
      ...leaseParts(lease, expires(context)),
      rows: [
        {
          value: "next token",
          text: `next: #${lastToken + 1}`,
          pending: !durable,
          title: "The next token",
        },
      ],
      caption: describeQueue(context),
      cells: waiting.map(({ client }) => ({
        text: client.charAt(0).toUpperCase(),
        settled: true,
        title: `${client} is waiting for the lock`,
      })),
      fields: [
        ...leaseFields(durable, lastToken, lease),
        ...(durable ? onDisk : inMemory)({
          lease:
            lease === null ? "none" : expires(context) ? formatSpan(lease.term) : "never expires",
        }),
        ...inMemory({ waiting: waiting.map(({ client }) => client).join(", ") || "none" }),
      ],
    };
  },
  down: ({ lastToken = 0, lease = null }) => ({
    ...leaseParts(lease, false),
    fields: leaseFields(true, lastToken, lease),
  }),
});

// ── The storage ───────────────────────────────────────────────────────────────────────────────────────────────

const storageStyles = {
  ready: { role: "fenced", tone: "plain", shape: "square", legend: "storage" },
  serving: { role: "fenced", tone: "follower", shape: "square", ring: "serviceTime" },
} satisfies Record<string, StateStyle>;

/** Returns whether a write came from an old holder or replaced a value that its client hadn't read. */
const isWrong = ({ token, newest, value, before }: AcceptedWrite): boolean =>
  token < newest || value !== before + 1;

/** Shows the count as the seats sold on a bus, and the latest writes as tickets, with wrong ones in red. */
function contents(value: number, writes: readonly AcceptedWrite[]) {
  return {
    photos: [
      { value: "count", label: `${value} sold`, subject: "bus", childSubject: "piggy" } as const,
    ],
    tickets: writes.slice(-2).map((write) => ({
      text: `${write.client} ${write.value}`,
      severity: isWrong(write) ? ("bad" as const) : ("plain" as const),
    })),
    cells: writes.map((write): Cell => ({
      text: String(write.value),
      epoch: write.token,
      settled: true,
      title: `${write.client} wrote ${write.value} over ${write.before} with token ${write.token}`,
      ...(isWrong(write) && { conflict: true }),
    })),
  };
}

function storageStatus({ writes, rejected }: StorageContext): Partial<NodeView> {
  if (rejected !== null) return { caption: `${rejected} was too late`, severity: "good" };
  const last = writes.at(-1);
  return last && isWrong(last) ? { caption: `seat ${last.value} sold twice`, severity: "bad" } : {};
}

function storageFields({ value, newest }: Pick<StorageContext, "value" | "newest">): Field[] {
  return onDisk({ count: value, "highest token": newest === 0 ? "none" : newest });
}

export const storageRenderer = createRenderer<StorageContext, StorageDisk>({
  body: "database",
  room: { rows: 1, photos: 1, tickets: true },
  stateStyles: storageStyles,
  logEvents,
  help,
  message,
  view(storage) {
    const { rules, value, newest, writes } = storage;
    const fenced = rules[FENCING_TOKEN] !== false;
    const fence = {
      value: String(newest),
      text: newest > 0 ? `seen #${newest}` : "seen none",
      title: "The highest token so far",
    };
    return {
      ...contents(value, writes),
      ...storageStatus(storage),
      ...(!fenced && { role: "database" }),
      rows: [fenced ? fence : { value: "none", text: "no checks", pending: true }],
      fields: storageFields(storage),
    };
  },
  down: ({ value = 0, newest = 0, writes = [] }) => ({
    ...contents(value, writes),
    fields: storageFields({ value, newest }),
  }),
});

// ── Clients of the lock ───────────────────────────────────────────────────────────────────────────────────────

const holder: StateStyle = {
  role: "holder",
  tone: "leader",
  shape: "rounded",
  legend: "believes it holds the lock",
};

const holderStyles = {
  idle: { role: "client", tone: "client", shape: "rounded", legend: "client of the lock" },
  waiting: {
    role: "client",
    tone: "candidate",
    shape: "rounded",
    ring: "askAgain",
    legend: "waits for the lock",
  },
  "holding.reading": holder,
  "holding.working": holder,
  "holding.sending": holder,
  "holding.writing": holder,
} satisfies Record<string, StateStyle>;

/** Draws a padlock beside a client that believes it holds the lock, with the lease as its own clock measures it. */
function heldLock(context: HolderContext): Partial<NodeView> {
  const { id, token, until } = context;
  if (token === null) return {};
  const lease = until === null ? {} : { lease: { until, span: termOf(context) } };
  return { lock: { holder: id, label: "“Mine”", token, ...lease } };
}

function describeActivity(stateName: string, { read, last }: HolderContext): string {
  switch (stateName) {
    case "waiting":
      return "wants the lock";
    case "holding.reading":
      return "reading";
    case "holding.working":
      return `read ${read!}`;
    case "holding.sending":
      return `about to write ${read! + 1}`;
    case "holding.writing":
      return `writing ${read! + 1}`;
    default:
      if (last === null) return "";
      return last === "ok" ? "done" : last === "fail" ? "not saved" : "gave up";
  }
}

const turnField = (op: number): Field[] => onDisk({ turn: op });

export const holderRenderer = createRenderer<HolderContext, Pick<HolderContext, "op">>({
  body: "user",
  room: { lock: true, status: 1 },
  request: () => "add one",
  stateStyles: holderStyles,
  logEvents,
  help,
  message,
  view(context, stateName) {
    const { token, until, read, op } = context;
    return {
      ...(op === 0 && stateName === "idle"
        ? {}
        : { caption: describeActivity(stateName, context) }),
      tone: "client",
      ...heldLock(context),
      ...(stateName === "idle" &&
        context.last !== null &&
        context.last !== "ok" && { severity: "warning" }),
      fields: [
        ...turnField(op),
        ...inMemory({
          token: token ?? "none",
          "lease ends": token === null ? "no lease" : until === null ? "never" : formatSpan(until),
          "value read": read ?? "nothing",
        }),
      ],
    };
  },
  down: ({ op = 0 }) => ({ fields: turnField(op) }),
});

function withBlankPadlock<View extends Pick<NodeView, "lock">>(view: View): View {
  if (!view.lock) return view;
  const { token: _, ...lock } = view.lock;
  return { ...view, lock };
}

/** Returns a renderer that leaves tokens out of a node's padlock, rows, and messages. */
export function withoutTokens(renderer: NodeRenderer): NodeRenderer {
  const { rows: _, ...room } = renderer.room;
  return {
    ...renderer,
    room,
    message(sent) {
      const view = renderer.message(sent);
      return { ...view, label: view.label.replace(/ #\d+$/, "") };
    },
    view: (...args) => withBlankPadlock(renderer.view(...args)),
    down: (...args) => withBlankPadlock(renderer.down(...args)),
  };
}

export const leaseLegend = createLegend([serviceStyles, storageStyles, holderStyles], messages);
