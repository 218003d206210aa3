/** How replicas, clients and their messages show. */
import {
  clientStyle,
  describeOperation,
  formatValue,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  describeLastOutcome,
  plural,
  createRenderer,
  type Cell,
  type Field,
  type Message,
  type MessageStyles,
  type MessageView,
  type NodeView,
  type StateStyle,
} from "#sdk";
import type { Client } from "./client.ts";
import { help, logEvents } from "./text.ts";
import { digestOf, nameOf, type Assignment, type PbftMessage } from "./messages.ts";
import { NEW_DISK, quorumOf, REPLICA, WINDOW, type Durable, type Replica } from "./state.ts";
import { supporters } from "./view-change.ts";

const ring = "viewTimeout";
const stateStyles = {
  primary: {
    role: "primary",
    tone: "leader",
    shape: "hexagon",
    isLeader: true,
    ring,
    legend: "primary",
  },
  backup: { role: "backup", tone: "follower", shape: "circle", ring, legend: "backup" },
  changing: {
    role: "changing",
    tone: "candidate",
    shape: "dashed",
    ring,
    legend: "changing the view",
  },
} satisfies Record<string, StateStyle>;

const numbered = ({ seq, request }: Assignment): string => `#${seq} ${nameOf(digestOf(request))}`;
/** The first of them: a label must fit between two nodes. */
function listed(all: readonly Assignment[]): string {
  const [first, ...more] = all.toSorted((a, b) => a.seq - b.seq);
  return first ? ` ${numbered(first)}${more.length > 0 ? " …" : ""}` : "";
}

const messages: MessageStyles<PbftMessage> = {
  Request: {
    glyph: "diamond",
    tone: "client",
    label: ({ operation }) => describeOperation(operation),
    legend: "request",
  },
  PrePrepare: {
    glyph: "triangle",
    tone: "leader",
    label: (message) => `pre-prepare ${numbered(message)}`,
    legend: "pre-prepare",
  },
  Prepare: {
    glyph: "ring",
    tone: "follower",
    label: ({ seq, digest }) => `prepare #${seq} ${nameOf(digest)}`,
    legend: "prepare",
  },
  Commit: {
    glyph: "square",
    tone: "follower",
    label: ({ seq, digest }) => `commit #${seq} ${nameOf(digest)}`,
    legend: "commit",
  },
  Reply: {
    glyph: "circle",
    tone: "client",
    label: ({ result }) => formatValue(result),
    legend: "reply",
  },
  Checkpoint: {
    glyph: "bar",
    tone: "leader",
    label: ({ seq }) => `checkpoint ${seq}`,
    legend: "checkpoint",
  },
  ViewChange: {
    glyph: "star",
    tone: "candidate",
    label: ({ prepared }) => `view-change${listed(prepared)}`,
    legend: "view-change",
  },
  NewView: {
    glyph: "star",
    tone: "leader",
    label: ({ prePrepares }) => `new-view${listed(prePrepares)}`,
    legend: "new-view",
  },
  Status: { glyph: "ring", tone: "plain", label: "status", legend: "status: what have I missed?" },
  State: {
    glyph: "square",
    tone: "leader",
    label: ({ stable }) => `state at ${stable.seq}: ${formatValue(stable.service.value)}`,
    legend: "state transfer",
  },
};

export const legend = createLegend([stateStyles, { clientLook: clientStyle }], messages);

/** The checkpoint, what it has executed since, and what it has only accepted. */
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

function durableView(disk: Durable): Pick<NodeView, "badge" | "cells"> {
  const { view } = disk;
  return { badge: { text: `v${view}`, epoch: view, title: `view ${view}` }, cells: cellsOf(disk) };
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
  const { held, service, view } = replica;
  const quorum = quorumOf(replica);
  if (stateName === "changing")
    return `${Math.min(supporters(replica), quorum)} of ${quorum} want v${view}`;
  if (held.length > 0)
    return plural(held.length, "holds {n} request back", "holds {n} requests back");
  return service.value === null ? null : `x = ${formatValue(service.value)}`;
}

/** A space–time diagram names the phase once where it is sent, as Figure 1 of the paper does, not on each of its arrows. */
function message(sent: Message): MessageView {
  const mark = sent.type.replace(/\B[A-Z]/, "-$&").toLowerCase();
  return { ...createMessageRenderer(messages)(sent), mark };
}

export const renderers = {
  [REPLICA]: createRenderer<Replica, Durable>({
    body: "database",
    stateStyles,
    logEvents,
    help,
    message,
    view(replica, stateName) {
      const caption = captionOf(replica, stateName);
      return { ...durableView(replica), ...(caption !== null && { caption }) };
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
    stateStyles: { idle: clientStyle, busy: clientStyle },
    logEvents: {},
    help,
    message,
    view(client, stateName) {
      const caption =
        stateName === "busy"
          ? `${describeOperation(client.operation!)} …`
          : describeLastOutcome(client);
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
