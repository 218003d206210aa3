/** How the lock service, its clients, the storage and what goes between them show. */
import {
  formatSpan,
  inMemory,
  createLegend,
  messageFields,
  createMessageRenderer,
  onDisk,
  createRenderer,
  type Badge,
  type Cell,
  type Field,
  type Message,
  type MessageStyles,
  type MessageView,
  type NodeView,
  type StateStyle,
} from "#sdk";
import { help, logEvents } from "./text.ts";
import type { HolderContext } from "./holder-state.ts";
import type { LeaseMessage } from "./messages.ts";
import { named } from "./names.ts";
import { DURABLE_LEASE, FENCING_TOKEN } from "./rules.ts";
import {
  expires,
  termOf,
  type Lease,
  type ServiceContext,
  type ServiceDisk,
} from "./service-state.ts";
import type { StorageContext, StorageDisk, Taken } from "./storage-state.ts";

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
  Contents: { glyph: "diamond", tone: "follower", label: ({ value }) => `Contents ${value}` },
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
    label: ({ newest }) => `Refused, #${newest}`,
    legend: "Refused",
  },
};

const shown = createMessageRenderer(messages);

function message(sent: Message): MessageView {
  const fields = messageFields(sent).map(({ name, value }) => {
    if (value === "null") return { name, value: "no end" };
    return { name, value: /^(asked|lease)$/.test(name) ? formatSpan(Number(value)) : value };
  });
  return { ...shown(sent), fields };
}

function tokenBadge(token: number): Badge {
  return { text: `#${token}`, epoch: token, title: `token ${token}` };
}

// ── The lock service ──────────────────────────────────────────────────────────────────────────────────────────

const service: StateStyle = {
  role: "service",
  tone: "follower",
  shape: "hexagon",
  legend: "lock service",
};
const serviceStyles = { waking: service, free: service, held: service };

function bookFields(durable: boolean, lastToken: number, lease: Lease | null): Field[] {
  return (durable ? onDisk : inMemory)({
    "last token": lastToken,
    "lent to": lease === null ? "nobody" : named(lease.client),
  });
}

export const serviceRenderer = createRenderer<ServiceContext, ServiceDisk>({
  body: "server",
  stateStyles: serviceStyles,
  logEvents,
  help,
  message,
  view(context) {
    const { lease, lastToken, waiting, rules } = context;
    const durable = rules[DURABLE_LEASE] !== false;
    return {
      badge: tokenBadge(lastToken),
      caption: lease === null ? "free" : `lent to ${lease.client}`,
      ...(lease && expires(context) ? { ring: "leaseTerm", ringSpan: termOf(context) } : {}),
      // Who waits, the next first.
      cells: waiting.map(({ client }) => ({
        text: named(client).charAt(0),
        settled: true,
        title: `${named(client)} waits for the lock`,
      })),
      fields: [
        ...bookFields(durable, lastToken, lease),
        ...(durable ? onDisk : inMemory)({
          lease: lease === null ? "none" : expires(context) ? formatSpan(lease.term) : "no end",
        }),
        ...inMemory({ waiting: waiting.map(({ client }) => named(client)).join(", ") || "nobody" }),
      ],
    };
  },
  down: ({ lastToken = 0, lease = null }) => ({
    badge: tokenBadge(lastToken),
    fields: bookFields(true, lastToken, lease),
  }),
});

// ── The storage ───────────────────────────────────────────────────────────────────────────────────────────────

const storageStyles = {
  ready: { role: "fenced", tone: "plain", shape: "square", legend: "storage" },
  serving: { role: "fenced", tone: "follower", shape: "square", ring: "serviceTime" },
} satisfies Record<string, StateStyle>;

/** A cell each write, in the colour of its token; what went wrong with it stands out. */
function cellsOf(writes: readonly Taken[]): Cell[] {
  return writes.map(({ client, token, value, before, newest }) => {
    const wrong = token < newest || value !== before + 1;
    return {
      text: String(value),
      epoch: token,
      settled: true,
      title: wrong
        ? `${named(client)} wrote ${value} over ${before} with token ${token}; ${newest} had been seen`
        : `${named(client)} wrote ${value} with token ${token}`,
      ...(wrong ? { conflict: true } : {}),
    };
  });
}

function storageFields({ value, newest }: Pick<StorageContext, "value" | "newest">): Field[] {
  return onDisk({ count: value, "greatest token": newest === 0 ? "none" : newest });
}

export const storageRenderer = createRenderer<StorageContext, StorageDisk>({
  body: "database",
  stateStyles: storageStyles,
  logEvents,
  help,
  message,
  view: ({ rules, value, newest, writes }) => ({
    ...(rules[FENCING_TOKEN] === false
      ? { role: "database" }
      : newest > 0
        ? { badge: tokenBadge(newest) }
        : {}),
    caption: `holds ${value}`,
    cells: cellsOf(writes),
    fields: storageFields({ value, newest }),
  }),
  down: ({ value = 0, newest = 0, writes = [] }) => ({
    badge: tokenBadge(newest),
    cells: cellsOf(writes),
    fields: storageFields({ value, newest }),
  }),
});

// ── Clients of the lock ───────────────────────────────────────────────────────────────────────────────────────

const holder: StateStyle = {
  role: "holder",
  tone: "leader",
  shape: "rounded",
  isLeader: true,
  legend: "believes that it holds the lock",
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

/** A holder’s ring is what it believes to be left of its lease, for as long as it looks at the clock. */
function leaseRing(stateName: string, holder: HolderContext): Partial<NodeView> {
  const { token, until } = holder;
  if (token === null || until === null) return {};
  if (stateName === "holding.sending" || stateName === "holding.writing") return {};
  return { ring: "leaseOver", ringSpan: termOf(holder) };
}

function describeActivity(stateName: string, { read, last }: HolderContext): string {
  switch (stateName) {
    case "waiting":
      return "wants the lock";
    case "holding.reading":
      return "reads";
    case "holding.working":
      return `has read ${read!}`;
    case "holding.sending":
      return `has checked, will write ${read! + 1}`;
    case "holding.writing":
      return `writes ${read! + 1}`;
    default:
      if (last === null) return "";
      return last === "ok" ? "done" : last === "fail" ? "failed" : "does not know";
  }
}

const turnField = (op: number): Field[] => onDisk({ turn: op });

export const holderRenderer = createRenderer<HolderContext, Pick<HolderContext, "op">>({
  body: "server",
  stateStyles: holderStyles,
  logEvents,
  help,
  message,
  view(context, stateName) {
    const { token, until, read, op } = context;
    return {
      ...(token === null ? {} : { badge: tokenBadge(token) }),
      ...(op === 0 && stateName === "idle"
        ? {}
        : { caption: describeActivity(stateName, context) }),
      ...leaseRing(stateName, context),
      fields: [
        ...turnField(op),
        ...inMemory({
          token: token ?? "none",
          "believes until":
            token === null ? "not at all" : until === null ? "for ever" : formatSpan(until),
          "has read": read ?? "nothing",
        }),
      ],
    };
  },
  down: ({ op = 0 }) => ({ fields: turnField(op) }),
});

export const leaseLegend = createLegend([serviceStyles, storageStyles, holderStyles], messages);
