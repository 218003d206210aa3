/** Draws each replica with its latest writes and a certificate, and each client with its request or result. */
import {
  clientStyle,
  formatValue,
  inMemory,
  createMessageRenderer,
  onDisk,
  describeLastOutcome,
  plural,
  ruleOn,
  createRenderer,
  type Cell,
  type Field,
  type Message,
  type MessageStyles,
  type MessageView,
  type NodeView,
  type StateStyle,
  type StoredRow,
} from "#sdk";
import { MADE_UP } from "./byzantine-behaviors.ts";
import type { Client } from "./client.ts";
import { help, logEvents } from "./text.ts";
import { digestOf, nameOf, type Assignment, type PbftMessage } from "./messages.ts";
import { matching, needed } from "./ordering.ts";
import {
  NEW_DISK,
  PREPARE_QUORUM,
  quorumOf,
  REPLICA,
  WINDOW,
  type Durable,
  type Replica,
} from "./state.ts";
import { supporters } from "./view-change.ts";

const ring = "viewTimeout";
const stateStyles = {
  primary: {
    role: "primary",
    tone: "leader",
    shape: "hexagon",
    isLeader: true,
    ring,
  },
  backup: { role: "backup", tone: "follower", shape: "circle", ring },
  changing: {
    role: "changing",
    tone: "candidate",
    shape: "dashed",
    ring,
  },
} satisfies Record<string, StateStyle>;

const numbered = ({ seq, request }: Assignment): string => `#${seq} ${nameOf(digestOf(request))}`;
/** Lists only the first assignment, because a label has to fit between two nodes. */
function listed(all: readonly Assignment[]): string {
  const [first, ...more] = all.toSorted((a, b) => a.seq - b.seq);
  return first ? ` ${numbered(first)}${more.length > 0 ? " …" : ""}` : "";
}

const messages: MessageStyles<PbftMessage> = {
  Request: {
    glyph: "diamond",
    tone: "client",
    label: ({ operation }) =>
      operation.f === "read" ? "Where is it?" : `Ship to ${formatValue(operation.value)}`,
  },
  PrePrepare: {
    glyph: "triangle",
    tone: "leader",
    label: (message) => `pre-prepare ${numbered(message)}`,
    varies: ({ request }) => ({ value: nameOf(digestOf(request)) }),
  },
  Prepare: {
    glyph: "ring",
    tone: "follower",
    label: ({ seq, digest }) => `prepare #${seq} ${nameOf(digest)}`,
    varies: ({ digest }) => ({ value: nameOf(digest) }),
  },
  Commit: {
    glyph: "square",
    tone: "follower",
    label: ({ seq, digest }) => `commit #${seq} ${nameOf(digest)}`,
    varies: ({ digest }) => ({ value: nameOf(digest) }),
  },
  Reply: {
    glyph: "circle",
    tone: "client",
    label: ({ result }) => formatValue(result),
    varies: ({ result }) => (result === "ok" ? {} : { value: formatValue(result) }),
  },
  Checkpoint: {
    glyph: "bar",
    tone: "leader",
    label: ({ seq }) => `checkpoint ${seq}`,
  },
  ViewChange: {
    glyph: "star",
    tone: "candidate",
    label: ({ prepared }) => `view-change${listed(prepared)}`,
  },
  NewView: {
    glyph: "star",
    tone: "leader",
    label: ({ prePrepares }) => `new-view${listed(prePrepares)}`,
  },
  Status: { glyph: "ring", tone: "plain", label: "missed anything?" },
  State: {
    glyph: "square",
    tone: "leader",
    label: ({ stable }) => `1–${stable.seq} ${formatValue(stable.service.value)}`,
    varies: ({ stable }) => ({ value: formatValue(stable.service.value) }),
  },
};

/** Returns the log: the stable checkpoint, the requests executed since then, and those that are only accepted. */
function cellsOf({ stable, done, log }: Durable): Cell[] {
  const accepted = Object.entries(log).map(([seq, { digest }]) => [seq, digest] as const);
  const digests: Record<string, string> = { ...Object.fromEntries(accepted), ...done };
  const entries = Object.entries(digests).map(([seq, digest]) => ({
    text: seq,
    value: nameOf(digest),
    column: seq,
    settled: seq in done,
    title: `#${seq} ${digest}: ${seq in done ? "executed" : log[Number(seq)]!.phase}`,
  }));
  const title = `The stable checkpoint ${stable.seq}`;
  const checkpoint = { text: `≤${stable.seq}`, column: String(stable.seq), settled: true, title };
  return stable.seq === 0 ? entries : [checkpoint, ...entries];
}

/** Returns the last two entries of the log that aren't reads. */
const shownCells = (disk: Durable): Cell[] =>
  cellsOf(disk)
    .filter(({ value }) => value !== "read")
    .slice(-2);

/** Draws a log entry, which is pending until it's executed. A checkpoint shows the value that it holds. */
function rowOf({ text, value, settled, title }: Cell, { stable }: Durable): StoredRow {
  const shown = value ?? formatValue(stable.service.value);
  return {
    value: shown,
    text: `${value === undefined ? `1–${stable.seq}` : `#${text}`} ${shown}`,
    pending: !settled,
    conflict: shown === MADE_UP,
    ...(title !== undefined && { title }),
  };
}

/** Returns the gold, labeled with its destination. For a child, it's a postcard of that place. */
function goldOf({ service }: Durable): NonNullable<NodeView["photos"]> {
  if (service.value === null) return [];
  const value = formatValue(service.value);
  return [{ value, label: value, subject: "gold", childSubject: "landscape" }];
}

/** Labels a certificate. A long place leaves no room for the number. */
function ticketOf(certified: Assignment): string {
  const place = nameOf(digestOf(certified.request));
  return place.length > 5 ? place : numbered(certified);
}

function durableView(
  disk: Durable,
): Pick<NodeView, "badge" | "cells" | "rows" | "photos" | "tickets"> {
  const { view, prepared } = disk;
  const shown = shownCells(disk);
  // There is room for only one certificate.
  const certified = shown.map(({ text }) => prepared[Number(text)]).find(Boolean);
  return {
    badge: { text: `v${view}`, epoch: view, title: `view ${view}` },
    cells: cellsOf(disk),
    rows: shown.map((cell) => rowOf(cell, disk)),
    photos: goldOf(disk),
    tickets: certified ? [{ text: ticketOf(certified) }] : [],
  };
}

function durableFields({ view, service, executed, stable, prepared }: Durable): Field[] {
  return onDisk({
    view,
    x: formatValue(service.value),
    executed,
    "stable checkpoint": stable.seq,
    "water marks": `${stable.seq + 1} to ${stable.seq + WINDOW}`,
    certificates: Object.values(prepared).map(numbered).join(", ") || "none",
  });
}

function captionOf(replica: Replica, stateName: string): string | null {
  const { held, view } = replica;
  const quorum = quorumOf(replica);
  if (stateName === "changing")
    return `${Math.min(supporters(replica), quorum)} of ${quorum} want v${view}`;
  if (held.length > 0) return plural(held.length, "stalls {n} request", "stalls {n} requests");
  return votesAwaited(replica);
}

/** Returns the count of the votes that the next request to execute is waiting for, or null if there is no such request. */
function votesAwaited(replica: Replica): string | null {
  const slot = replica.log[replica.executed + 1];
  if (!slot) return null;
  const type = slot.phase === "pre-prepared" ? "Prepare" : "Commit";
  const [has, needs] = [matching(replica, type, slot).length, needed(replica, type)];
  return has < needs ? `${has} of ${needs} ${type.toLowerCase()}s` : null;
}

/** Adds a mark, so that a space-time diagram labels each phase once, as in Figure 1 of the paper. */
function message(sent: Message): MessageView {
  const mark = sent.type.replace(/\B[A-Z]/, "-$&").toLowerCase();
  return { ...createMessageRenderer(messages)(sent), mark };
}

/** Describes a client's request. While a read waits for matching replies, it lists the results so far. */
function waitingText({ operation, results }: Client): string {
  const heard = [...new Set(Object.values(results).map(formatValue))];
  if (operation!.f !== "read") return `Ship to ${formatValue(operation!.value)} …`;
  return heard.length > 0 ? `${heard.join(" or ")}?` : "Where is it?";
}

export const renderers = {
  [REPLICA]: createRenderer<Replica, Durable>({
    body: "database",
    room: { rows: 2, photos: 1, tickets: true },
    stateStyles,
    logEvents,
    help,
    message,
    view(replica, stateName) {
      const caption = captionOf(replica, stateName);
      return {
        ...durableView(replica),
        // Without the prepare quorum, a certificate proves nothing.
        ...(!ruleOn(replica, PREPARE_QUORUM) && { tickets: [] }),
        ...(caption !== null && { caption }),
      };
    },
    fields: (replica) => [
      ...durableFields(replica),
      ...inMemory({ "waits for": replica.pending.map(digestOf).join(", ") || "nothing" }),
    ],
    down(kept) {
      const disk = { ...NEW_DISK, ...kept };
      return { ...durableView(disk), fields: durableFields(disk) };
    },
  }),
  client: createRenderer<Client>({
    body: "user",
    room: {},
    request: ({ f, value }) => (f === "read" ? "get city" : `pick ${formatValue(value)}`),
    answer({ operation, outcome, value }) {
      if (value === MADE_UP)
        return { service: "failed", text: `${MADE_UP} it is!`, note: "fooled" };
      const place = operation.f === "read" ? value : operation.value;
      return outcome === "ok" && place !== null ? { text: `${formatValue(place)} it is!` } : {};
    },
    stateStyles: { idle: clientStyle, busy: clientStyle },
    logEvents: {},
    help,
    message,
    view(client, stateName) {
      const caption = stateName === "busy" ? waitingText(client) : describeLastOutcome(client);
      const replies = Object.entries(client.results).map(
        ([id, result]) => `${id}: ${formatValue(result)}`,
      );
      return {
        ...(caption !== undefined && { caption }),
        fields: [
          ...onDisk({ requests: client.op }),
          ...inMemory({ replies: replies.join(", ") || "none" }),
        ],
      };
    },
  }),
};
