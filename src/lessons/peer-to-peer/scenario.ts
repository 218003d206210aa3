/** One file, one server, and peers that all want the file at the same time. */
import { lesson, definePresets, SECOND, DEFAULT_FAULTS } from "#sdk";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, rules } from "../../protocols/peer-to-peer/text.ts";
import { presetTexts } from "./text.ts";
import { lab } from "./lab.ts";
import { floodings, lookups, searches, trackers } from "../../protocols/peer-to-peer/searches.ts";
import {
  chunkTable,
  progress,
  unreachable,
  uploads,
} from "../../protocols/peer-to-peer/metrics.ts";
import { eachChunkOnce, reciprocation } from "../../protocols/peer-to-peer/invariants.ts";
import { arena, crowd, examples, rooms } from "../../protocols/peer-to-peer/pictures.ts";
import { swarmOf } from "../../protocols/peer-to-peer/swarm.ts";
import { legend, renderers } from "../../protocols/peer-to-peer/view.ts";

const THIRTY = ["set peers 30", "set chunks 100", "set uplink 10"];

export const scenario = lesson({
  id: "peer-to-peer",
  emblems: { server: "video-game" },
  ...swarmOf({ peers: "4", chunks: "8", uplink: "1", riders: "none" }),
  variant: swarmOf,
  childNames: {
    server: "Teacher",
    chunk: "page",
    Chunks: "Pages",
    file: "book",
    swarm: "class",
    Peers: "Kids",
    "Free riders": "Never share",
    "Peer uploads": "Kids share",
    "peers with the file": "kids with the book",
    "chunks received": "pages copied",
    "leecher: still downloading": "still needs pages",
    "seed: has the whole file": "has the whole book",
    "free rider: never uploads": "never shares",
    "this run": "it took",
    Sharers: "Share",
    "lower bound": "best possible",
    "the server": "the teacher",
    uploading: "copying",
    sent: "made",
    idle: "resting",
    "offers, in order": "picks",
    Players: "Kids",
    offline: "missing",
    "s left": "ticks",
    "No one gave me more.": "Thanks for sharing.",
  },
  board: { figure: "chunks", side: "below" },
  parameters,
  childFaces: { owl: ["Teacher"] },
  lab,
  rules,
  faults: { ...DEFAULT_FAULTS, stall: true },
  monitors: [eachChunkOnce, reciprocation],
  violations: {
    "each-chunk-once": [
      "The server wasted uploads on repeats",
      "The teacher copied a page again too soon!",
    ],
    reciprocation: ["Sharers aren’t paid back", "A kid who shared got skipped!"],
  },
  metrics: [
    chunkTable,
    progress,
    unreachable,
    uploads,
    ...rooms,
    arena,
    ...examples,
    ...trackers,
    ...floodings,
    crowd,
    searches,
    ...lookups,
  ],
  dashboard: ["time"],
  presets: definePresets(presetTexts, {
    leaves: () => ["crash server"],
    thirty: THIRTY,
    alone: [...THIRTY, "set sharing off"],
    riders: [...THIRTY, "set riders some"],
  }),
  renderers,
  legend,
  recovery: 30 * SECOND,
  counterexamples,
});
