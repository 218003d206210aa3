/** How the lock service, its clients, the storage and what goes between them show. */
import type { Message } from "../../kernel/behavior.ts";
import { tellSpan } from "../../kernel/time.ts";
import type { Badge, Cell, Field, MessageView, NodeView } from "../../sdk/view/view.ts";
import { inMemory, legendOf, messageFields, messageView, onDisk, presenterOf } from "../look.ts";
import type { MessageLooks, ModeLook } from "../look.ts";
import { help } from "./en/help.ts";
import type { HolderContext } from "./holder-state.ts";
import type { LeaseMessage } from "./messages.ts";
import { named } from "./names.ts";
import { notes } from "./en/notes.ts";
import { DURABLE_LEASE, FENCING_TOKEN } from "./rules.ts";
import { expires, termOf } from "./service-state.ts";
import type { Lease, ServiceContext, ServiceDisk } from "./service-state.ts";
import type { StorageContext, StorageDisk, Taken } from "./storage-state.ts";

const messages: MessageLooks<LeaseMessage> = {
  Acquire: { glyph: "triangle", tone: "candidate", label: "Acquire", means: "Acquire" },
  Grant: {
    glyph: "star",
    tone: "leader",
    label: ({ token }) => `Grant #${token}`,
    means: "Grant, with a token",
  },
  Release: {
    glyph: "ring",
    tone: "client",
    label: ({ token }) => `Release #${token}`,
    means: "Release",
  },
  Read: {
    glyph: "diamond",
    tone: "follower",
    label: ({ token }) => `Read #${token}`,
    means: "Read and its answer",
  },
  Contents: { glyph: "diamond", tone: "follower", label: ({ value }) => `Contents ${value}` },
  Write: {
    glyph: "square",
    tone: "leader",
    label: ({ value, token }) => `Write ${value} #${token}`,
    means: "Write",
  },
  Done: { glyph: "circle", tone: "leader", label: "Done", means: "Done" },
  Refused: {
    glyph: "cross",
    tone: "crashed",
    label: ({ newest }) => `Refused, #${newest}`,
    means: "Refused",
  },
};

const shown = messageView(messages);

function message(sent: Message): MessageView {
  const fields = messageFields(sent).map(({ name, value }) => {
    if (value === "null") return { name, value: "no end" };
    return { name, value: /^(asked|lease)$/.test(name) ? tellSpan(Number(value)) : value };
  });
  return { ...shown(sent), fields };
}

function tokenBadge(token: number): Badge {
  return { text: `#${token}`, epoch: token, title: `token ${token}` };
}

// ── The lock service ──────────────────────────────────────────────────────────────────────────────────────────

const service: ModeLook = {
  role: "service",
  tone: "follower",
  shape: "hexagon",
  means: "lock service",
};
const serviceModes = { waking: service, free: service, held: service };

function bookFields(durable: boolean, lastToken: number, lease: Lease | null): Field[] {
  return (durable ? onDisk : inMemory)({
    "last token": lastToken,
    "lent to": lease === null ? "nobody" : named(lease.client),
  });
}

export const servicePresenter = presenterOf<ServiceContext, ServiceDisk>({
  modes: serviceModes,
  notes,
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
          lease: lease === null ? "none" : expires(context) ? tellSpan(lease.term) : "no end",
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

const storageModes = {
  ready: { role: "fenced", tone: "plain", shape: "square", means: "storage" },
  serving: { role: "fenced", tone: "follower", shape: "square", ring: "serviceTime" },
} satisfies Record<string, ModeLook>;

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

export const storagePresenter = presenterOf<StorageContext, StorageDisk>({
  modes: storageModes,
  notes,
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

const holder: ModeLook = {
  role: "holder",
  tone: "leader",
  shape: "rounded",
  crown: true,
  means: "believes that it holds the lock",
};

const holderModes = {
  idle: { role: "client", tone: "client", shape: "rounded", means: "client of the lock" },
  waiting: {
    role: "client",
    tone: "candidate",
    shape: "rounded",
    ring: "askAgain",
    means: "waits for the lock",
  },
  "holding.reading": holder,
  "holding.working": holder,
  "holding.sending": holder,
  "holding.writing": holder,
} satisfies Record<string, ModeLook>;

/** A holder’s ring is what it believes to be left of its lease, for as long as it looks at the clock. */
function ringOf(mode: string, holder: HolderContext): Partial<NodeView> {
  const { token, until } = holder;
  if (token === null || until === null) return {};
  if (mode === "holding.sending" || mode === "holding.writing") return {};
  return { ring: "leaseOver", ringSpan: termOf(holder) };
}

function doing(mode: string, { read, last }: HolderContext): string {
  switch (mode) {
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

export const holderPresenter = presenterOf<HolderContext, Pick<HolderContext, "op">>({
  modes: holderModes,
  notes,
  help,
  message,
  view(context, mode) {
    const { token, until, read, op } = context;
    return {
      ...(token === null ? {} : { badge: tokenBadge(token) }),
      ...(op === 0 && mode === "idle" ? {} : { caption: doing(mode, context) }),
      ...ringOf(mode, context),
      fields: [
        ...turnField(op),
        ...inMemory({
          token: token ?? "none",
          "believes until":
            token === null ? "not at all" : until === null ? "for ever" : tellSpan(until),
          "has read": read ?? "nothing",
        }),
      ],
    };
  },
  down: ({ op = 0 }) => ({ fields: turnField(op) }),
});

export const leaseLegend = legendOf([serviceModes, storageModes, holderModes], messages);
