/** Draws the server and the peers with how much of the file they have and what they're uploading. */
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  type MessageStyles,
  type NodeView,
  type StateStyle,
} from "#sdk";
import { chunksIn, countOf, has, isWhole } from "./bitfield.ts";
import { help, logEvents } from "./text.ts";
import type { NodeDisk, SwarmMessage, SwarmNode } from "./state.ts";
import { FEW_CHUNKS } from "./swarm.ts";

const styles = {
  server: { role: "source", tone: "leader", shape: "square", legend: "server" },
  peer: { role: "peer", tone: "follower", shape: "circle", legend: "leecher: still downloading" },
  seed: { role: "seed", tone: "follower", shape: "hexagon", legend: "seed: has the whole file" },
  "free rider": {
    role: "free rider",
    tone: "candidate",
    shape: "diamond",
    legend: "free rider: never uploads",
  },
} satisfies Record<string, StateStyle>;

const messages: MessageStyles<SwarmMessage> = {
  Unchoke: {
    glyph: "triangle",
    tone: "candidate",
    label: "want one?",
    legend: "unchoke: an offer to upload",
  },
  Request: {
    glyph: "diamond",
    tone: "follower",
    label: ({ chunk }) => `request ${chunk}`,
    legend: "request for a chunk",
  },
  NotInterested: {
    glyph: "cross",
    tone: "plain",
    label: "not interested",
    legend: "not interested",
  },
  Piece: {
    glyph: "square",
    tone: "leader",
    label: ({ chunk }) => `chunk ${chunk}`,
    legend: "chunk",
  },
  Have: {
    glyph: "ring",
    tone: "plain",
    label: ({ have }) => `I have ${listOf(have, ", ")}`,
    legend: "what a peer has",
  },
};

/** The value whose color marks the file. */
const FILE_INK = "0";

function listOf(have: string, separator = " "): string {
  if (have.length > FEW_CHUNKS) return `${countOf(have)} of ${have.length}`;
  return isWhole(have) ? "all" : chunksIn(have).join(separator) || "none";
}

/** The most chunks that fit in a strip. */
const MAX_IN_STRIP = 8;

/** Returns a cell for each chunk, which is filled if the node has that chunk. */
const stripOf = (have: string) =>
  Array.from(have, (_, i) => ({
    name: String(i + 1),
    severity: has(have, i + 1) ? ("good" as const) : ("plain" as const),
  }));

/** Shows the chunks on a node's disk, whether the node is up or down. With `hasStrip`, it shows each one. */
function stored({ have }: Partial<NodeDisk>, hasStrip: boolean): Partial<NodeView> {
  if (have === undefined) return {};
  const count = countOf(have);
  const amount =
    have.length > FEW_CHUNKS
      ? `${Math.floor((100 * count) / have.length)}%`
      : `${count} of ${have.length}`;
  const whole = isWhole(have);
  const title = `chunks: ${listOf(have)}`;
  return {
    fields: onDisk({ chunks: listOf(have) }),
    rows: [
      {
        value: FILE_INK,
        text: whole ? "whole file" : amount,
        pending: !whole,
        title,
        ...(hasStrip && have.length <= MAX_IN_STRIP && { roster: stripOf(have) }),
      },
    ],
    cells: [{ text: amount, settled: whole, title }],
  };
}

function rendererAs({ legend: _, ...style }: StateStyle, body: "server" | "user") {
  return createRenderer<SwarmNode, NodeDisk>({
    body,
    room: { rows: 1, status: 1 },
    stateStyles: { idle: style, unchoking: style, uploading: { ...style, ring: "upload" } },
    logEvents,
    help,
    message: createMessageRenderer(messages),
    view(node, stateName) {
      const { role, have, chunk, to, givers, fetching, chunks } = node;
      const { legend: __, ...own } = styles[role === "peer" && isWhole(have) ? "seed" : role];
      const { fields = [], ...shown } = stored(node, body === "user");
      const upload = stateName === "uploading" ? `${chunk} to ${to}` : null;
      const rows = inMemory({
        uploading: upload,
        downloading:
          fetching.map((download) => `${download.chunk} from ${download.from}`).join(", ") || null,
        "recent uploaders": givers.join(" ") || null,
      });
      return {
        ...own,
        ...shown,
        ...(role === "peer" && isWhole(have) && { caption: "seed: ready!", severity: "good" }),
        ...(role === "free rider" && { caption: "free rider", severity: "warning" }),
        ...(upload && chunks <= FEW_CHUNKS && { caption: `sends #${upload}` }),
        fields: [...fields, ...rows],
      };
    },
    down: (disk) => stored(disk, body === "user"),
  });
}

export const renderers = {
  server: rendererAs(styles.server, "server"),
  peer: rendererAs(styles.peer, "user"),
};

export const legend = createLegend([styles], messages);
