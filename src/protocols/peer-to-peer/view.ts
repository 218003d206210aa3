/** How the server, the peers and their messages show. */
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  type MessageStyles,
  type StateStyle,
} from "#sdk";
import { chunksIn, countOf, isWhole } from "./bitfield.ts";
import { help, logEvents } from "./text.ts";
import type { NodeDisk, SwarmMessage, SwarmNode } from "./state.ts";
import { FEW_CHUNKS } from "./swarm.ts";

const styles = {
  server: { role: "source", tone: "leader", shape: "square", legend: "server" },
  peer: { role: "peer", tone: "follower", shape: "circle", legend: "peer: still lacks chunks" },
  seed: { role: "seed", tone: "leader", shape: "hexagon", legend: "seed: has the whole file" },
  "free rider": { role: "free rider", tone: "traitor", shape: "diamond", legend: "never uploads" },
} satisfies Record<string, StateStyle>;

const messages: MessageStyles<SwarmMessage> = {
  Unchoke: {
    glyph: "triangle",
    tone: "candidate",
    label: "unchoke",
    legend: "unchoke: you may ask",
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
    label: ({ have }) => `have ${listOf(have)}`,
    legend: "what a peer has",
  },
};

function listOf(have: string): string {
  if (have.length > FEW_CHUNKS) return `${countOf(have)} of ${have.length}`;
  return isWhole(have) ? "all" : chunksIn(have).join(" ") || "none";
}

/** The most chunks that fit inside a node. Beyond that, it shows a count. */
const MAX_CELLS = 5;

/** What its disk tells, whether it is up or down. */
function stored({ have }: Partial<NodeDisk>) {
  if (have === undefined) return {};
  const chunks = chunksIn(have);
  const fields = onDisk({ chunks: listOf(have) });
  if (have.length > FEW_CHUNKS) {
    const text = `${Math.floor((100 * chunks.length) / have.length)} %`;
    return { fields, badge: { text, title: `has ${text} of the file` } };
  }
  if (chunks.length > MAX_CELLS) {
    const text = `${chunks.length} of ${have.length}`;
    return { fields, cells: [{ text, epoch: 2, settled: true, title: `chunks: ${listOf(have)}` }] };
  }
  const cellOf = (chunk: number) => ({
    text: String(chunk),
    epoch: chunk,
    settled: true,
    title: `chunk ${chunk}`,
  });
  return { fields, cells: chunks.map(cellOf) };
}

function rendererAs({ legend: _, ...style }: StateStyle) {
  return createRenderer<SwarmNode, NodeDisk>({
    body: "server",
    stateStyles: { idle: style, unchoking: style, uploading: { ...style, ring: "upload" } },
    logEvents,
    help,
    message: createMessageRenderer(messages),
    view(node, stateName) {
      const { role, have, chunk, to, givers, fetching, chunks } = node;
      const { legend: __, ...own } = styles[role === "peer" && isWhole(have) ? "seed" : role];
      const { fields = [], ...shown } = stored(node);
      const upload = stateName === "uploading" ? `${chunk} to ${to}` : null;
      const rows = inMemory({
        uploads: upload,
        "waits for":
          fetching.map((download) => `${download.chunk} from ${download.from}`).join(", ") || null,
        "last givers": givers.join(" ") || null,
      });
      return {
        ...own,
        ...shown,
        ...(upload && chunks <= FEW_CHUNKS && { caption: `sends ${upload}` }),
        fields: [...fields, ...rows],
      };
    },
    down: stored,
  });
}

export const renderers = { server: rendererAs(styles.server), peer: rendererAs(styles.peer) };

export const legend = createLegend([styles], messages);
