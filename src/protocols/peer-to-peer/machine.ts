/**
 * A swarm modeled on BitTorrent (Cohen 2003), with one upload at a time. A node with a free uplink unchokes one neighbor, which either
 * requests a chunk or says that it isn't interested. When the upload finishes, the node chooses again. Downloads are unlimited.
 *
 * The server runs the same protocol. It starts with every chunk and unchokes the peers in turn.
 */
import { protocol, ruleOn, SECOND, type Boot, type Received } from "#sdk";
import { countOf, every, has, isWhole, none, withChunk } from "./bitfield.ts";
import { chunkToRequest, neighborToUnchoke, seemsInterested } from "./choices.ts";
import type { logEvents } from "./text.ts";
import {
  RAREST_FIRST,
  SERVER,
  type NodeConfig,
  type Piece,
  type Request,
  type SwarmMessage,
  type SwarmNode,
  type Unchoke,
} from "./state.ts";

/** How long a node waits for a reply to `Unchoke`, and how much longer than the upload time it waits for a chunk. */
const TIMEOUT = 2 * SECOND;
/** The number of recent chunks whose senders tit for tat remembers. */
const REMEMBERED = 8;
/** Roughly how many times a peer sends `Have` during a download. Its other messages carry its bitfield too. */
const ANNOUNCEMENTS = 8;

function initialContext({ config, settings }: Boot): SwarmNode {
  const own = config as NodeConfig;
  return {
    ...settings,
    ...own,
    have: (own.role === "server" ? every : none)(own.chunks),
    uploaded: none(own.chunks),
    known: {},
    fetching: [],
    givers: [],
    declined: [],
    unchokes: 0,
    to: null,
    chunk: null,
  };
}

/** Returns `known`, updated with the bitfield that every message carries. */
function knownAfter({ known }: SwarmNode, { from, have }: Received<SwarmMessage>) {
  if (known[from] === have) return known;
  // This is a hot path, and a computed key in an object literal is slow.
  const next = { ...known };
  next[from] = have;
  return next;
}

const { machine, action } = protocol<SwarmMessage, typeof logEvents, SwarmNode>()({
  initialContext,
  durable: ["have", "uploaded"],
  guards: {
    "can upload to a neighbor": (node) =>
      (node.role === "server" || (node.role === "peer" && node.parameters["sharing"] === "on")) &&
      node.neighbors.some((neighbor) => seemsInterested(node, neighbor)),
    "from the unchoked peer": ({ to }, { from }: Received<SwarmMessage>) => from === to,
    // A request that was held up answers an older `Unchoke`, and its chunk may have been uploaded since.
    "answers this unchoke": (node, { from, chunk }: Received<Request>) =>
      from === node.to &&
      has(node.have, chunk) &&
      (!has(node.uploaded, chunk) || isWhole(node.uploaded) || !ruleOn(node, RAREST_FIRST)),
    "lacks the chunk": ({ have }, { chunk }: Piece) => !has(have, chunk),
  },
  delays: {
    upload: ({ uploadTime }) => uploadTime,
    askAgain: ({ uploadTime }) => uploadTime,
    noAnswer: () => TIMEOUT,
  },
});

/** Announces the node's chunks after a restart, because the others may think that it has more than it does. */
const announceRestart = action((node) => {
  const { role, neighbors, have } = node.context;
  if (role !== "server" && node.monotonic >= SECOND)
    node.send([SERVER, ...neighbors], { type: "Have", have });
});

const recordBitfield = action((node, message: Received<SwarmMessage>) =>
  node.assign({ known: knownAfter(node.context, message) }),
);

const unchoke = action((node) => {
  const { have, uploaded, role, unchokes } = node.context;
  const choice = neighborToUnchoke(node.context, node.random);
  node.assign({ to: choice.to, unchokes: unchokes + 1 });
  node.log("unchoked", choice);
  node.send(choice.to, { type: "Unchoke", have, ...(role === "server" && { uploaded }) });
});

const answerUnchoke = action((node, offer: Received<Unchoke>) => {
  const { from, monotonic } = offer;
  const { have, uploadTime } = node.context;
  const known = knownAfter(node.context, offer);
  // A new `Unchoke` shows that its sender is no longer uploading anything to this peer.
  const fetching = node.context.fetching.filter(
    (fetch) => fetch.from !== from && fetch.until > monotonic,
  );
  const chunk = chunkToRequest(node.context, { known, fetching }, offer);
  if (chunk === null) {
    node.assign({ known, fetching });
    node.reply({ type: "NotInterested", have });
    return;
  }
  const until = monotonic + uploadTime + TIMEOUT;
  node.assign({ known, fetching: [...fetching, { from, chunk, until }] });
  node.reply({ type: "Request", chunk, have });
});

const startUpload = action((node, request: Received<Request>) =>
  node.assign({ known: knownAfter(node.context, request), chunk: request.chunk }),
);

const recordDecline = action((node, message: Received<SwarmMessage>) =>
  node.assign({
    known: knownAfter(node.context, message),
    declined: [...node.context.declined, message.from],
  }),
);

const recordNoAnswer = action((node) => {
  const { to, declined, givers } = node.context;
  node.log("unanswered", { to: to! });
  node.assign({ declined: [...declined, to!], givers: givers.filter((giver) => giver !== to) });
});

const finishUpload = action((node) => {
  const { role, have, uploaded, to } = node.context;
  const chunk = node.context.chunk!;
  node.assign({ chunk: null, declined: [] });
  node.send(to!, { type: "Piece", chunk, have });
  if (role !== "server" || has(uploaded, chunk)) return;
  node.assign({ uploaded: withChunk(uploaded, chunk) });
  if (isWhole(node.context.uploaded)) node.log("released", {});
});

const storePiece = action((node, piece: Received<Piece>) => {
  const { from, chunk } = piece;
  const { chunks, neighbors, fetching, givers, parameters } = node.context;
  const have = withChunk(node.context.have, chunk);
  const count = countOf(have);
  node.assign({
    have,
    known: knownAfter(node.context, piece),
    fetching: fetching.filter((fetch) => fetch.chunk !== chunk),
    givers: from === SERVER ? givers : [...givers, from].slice(-REMEMBERED),
  });
  node.log("stored", { chunk, from, count });
  if (count === chunks) node.log("completed", {});
  const announces = count === chunks || count % Math.ceil(chunks / ANNOUNCEMENTS) === 0;
  if (announces && parameters["sharing"] === "on") node.send(neighbors, { type: "Have", have });
});

export const swarmNode = machine({
  id: "node",
  entry: announceRestart,
  initial: "idle",
  on: {
    Unchoke: { actions: answerUnchoke },
    Piece: { guard: "lacks the chunk", actions: storePiece },
    Have: { actions: recordBitfield },
  },
  states: {
    idle: {
      always: {
        guard: "can upload to a neighbor",
        target: "unchoking",
        actions: unchoke,
      },
      after: { askAgain: { actions: action((node) => node.assign({ declined: [] })) } },
    },
    unchoking: {
      on: {
        Request: { guard: "answers this unchoke", target: "uploading", actions: startUpload },
        NotInterested: {
          guard: "from the unchoked peer",
          target: "idle",
          actions: recordDecline,
        },
      },
      after: { noAnswer: { target: "idle", actions: recordNoAnswer } },
    },
    uploading: { after: { upload: { target: "idle", actions: finishUpload } } },
  },
});
