/** How replicas, clients and their messages show. */
import type { Message } from "../../kernel/behavior.ts";
import { describeOperation, printValue } from "../../kernel/operation.ts";
import type { Cell, Field, MessageView, NodeView } from "../../sdk/view/view.ts";
import { plural } from "../../text/plural.ts";
import { clientLook, outcomeOf } from "../client-view.ts";
import { inMemory, legendOf, messageView, onDisk, presenterOf } from "../look.ts";
import type { MessageLooks, ModeLook } from "../look.ts";
import type { Client } from "./client.ts";
import { help } from "./en/help.ts";
import { notes } from "./en/notes.ts";
import { digestOf, nameOf, type Assignment, type PbftMessage } from "./messages.ts";
import { NEW_DISK, quorumOf, REPLICA, WINDOW, type Durable, type Replica } from "./state.ts";
import { supporters } from "./view-change.ts";

const ring = "viewTimeout";
const modes = {
  primary: {
    role: "primary",
    tone: "leader",
    shape: "hexagon",
    crown: true,
    ring,
    means: "primary",
  },
  backup: { role: "backup", tone: "follower", shape: "circle", ring, means: "backup" },
  changing: {
    role: "changing",
    tone: "candidate",
    shape: "dashed",
    ring,
    means: "changing the view",
  },
} satisfies Record<string, ModeLook>;

const numbered = ({ seq, request }: Assignment): string => `#${seq} ${nameOf(digestOf(request))}`;
/** The first of them: a label must fit between two nodes. */
function listed(all: readonly Assignment[]): string {
  const [first, ...more] = all.toSorted((a, b) => a.seq - b.seq);
  return first ? ` ${numbered(first)}${more.length > 0 ? " …" : ""}` : "";
}

const messages: MessageLooks<PbftMessage> = {
  Request: {
    glyph: "diamond",
    tone: "client",
    label: ({ operation }) => describeOperation(operation),
    means: "request",
  },
  PrePrepare: {
    glyph: "triangle",
    tone: "leader",
    label: (message) => `pre-prepare ${numbered(message)}`,
    means: "pre-prepare",
  },
  Prepare: {
    glyph: "ring",
    tone: "follower",
    label: ({ seq, digest }) => `prepare #${seq} ${nameOf(digest)}`,
    means: "prepare",
  },
  Commit: {
    glyph: "square",
    tone: "follower",
    label: ({ seq, digest }) => `commit #${seq} ${nameOf(digest)}`,
    means: "commit",
  },
  Reply: {
    glyph: "circle",
    tone: "client",
    label: ({ result }) => printValue(result),
    means: "reply",
  },
  Checkpoint: {
    glyph: "bar",
    tone: "leader",
    label: ({ seq }) => `checkpoint ${seq}`,
    means: "checkpoint",
  },
  ViewChange: {
    glyph: "star",
    tone: "candidate",
    label: ({ prepared }) => `view-change${listed(prepared)}`,
    means: "view-change",
  },
  NewView: {
    glyph: "star",
    tone: "leader",
    label: ({ prePrepares }) => `new-view${listed(prePrepares)}`,
    means: "new-view",
  },
  Status: { glyph: "ring", tone: "plain", label: "status", means: "status: what have I missed?" },
  State: {
    glyph: "square",
    tone: "leader",
    label: ({ stable }) => `state at ${stable.seq}: ${printValue(stable.service.value)}`,
    means: "state transfer",
  },
};

export const legend = legendOf([modes, { clientLook }], messages);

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
    x: printValue(service.value),
    executed,
    "stable checkpoint": stable.seq,
    "water marks": `${stable.seq + 1} to ${stable.seq + WINDOW}`,
    certificates: Object.values(prepared).map(numbered).join(", ") || "none",
  });
}

function captionOf(replica: Replica, mode: string): string | null {
  const { held, service, view } = replica;
  const quorum = quorumOf(replica);
  if (mode === "changing")
    return `${Math.min(supporters(replica), quorum)} of ${quorum} want v${view}`;
  if (held.length > 0)
    return plural(held.length, "holds {n} request back", "holds {n} requests back");
  return service.value === null ? null : `x = ${printValue(service.value)}`;
}

/** A space–time diagram names the phase once where it is sent, as Figure 1 of the paper does, not on each of its arrows. */
function message(sent: Message): MessageView {
  const mark = sent.type.replace(/\B[A-Z]/, "-$&").toLowerCase();
  return { ...messageView(messages)(sent), mark };
}

export const presenters = {
  [REPLICA]: presenterOf<Replica, Durable>({
    modes,
    notes,
    help,
    message,
    view(replica, mode) {
      const caption = captionOf(replica, mode);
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
  client: presenterOf<Client>({
    modes: { idle: clientLook, busy: clientLook },
    notes: {},
    help,
    message,
    view(client, mode) {
      const caption =
        mode === "busy" ? `${describeOperation(client.operation!)} …` : outcomeOf(client);
      const replies = Object.entries(client.results).map(
        ([id, result]) => `${id}: ${printValue(result)}`,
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
