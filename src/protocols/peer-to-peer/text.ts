/** The text that this protocol shows to learners. */
import { plural, integerRange, type LogEvents, type NodeId, type Parameter, type Rule } from "#sdk";
import type { Choice } from "./choices.ts";
import { RAREST_FIRST, TIT_FOR_TAT } from "./state.ts";

// What nodes tell of themselves: to a child, a class in which everybody wants a copy of the teacher's picture book.

const source = "Cohen 2003";

const REASONS: Readonly<Record<Choice["why"], readonly [simple: string, expert: string]>> = {
  "in turn": ["whose turn it is", "which is next in turn"],
  "gave most": ["who has given the most pages lately", "which has sent it the most chunks lately"],
  optimistic: ["just to try somebody", "optimistically: at random, whatever it has given"],
  "at random": ["picked by chance", "drawn at random"],
};

export const logEvents = {
  unchoked: (node, { to, why }: Choice) => ({
    eli5: `${node} offers a page to ${to}, ${REASONS[why][0]}.`,
    expert: `${node} unchokes ${to}, ${REASONS[why][1]}.`,
    weight: "detail",
  }),
  unanswered: (node, { to }: { readonly to: NodeId }) => ({
    label: "no answer",
    eli5: `${to} does not answer, so ${node} looks for somebody else.`,
    expert: `${node} has no request from ${to} in time, and chokes it again.`,
    source,
  }),
  stored: (
    node,
    data: { readonly chunk: number; readonly from: NodeId; readonly count: number },
  ) => ({
    label: `has chunk ${data.chunk}`,
    eli5: `${node} gets page ${data.chunk} from ${data.from}.`,
    expert: `${node} stores chunk ${data.chunk} from ${data.from}, and now has ${data.count}.`,
    weight: "detail",
  }),
  released: (node, _: object) => ({
    label: "every chunk is out",
    eli5: `${node} has now copied every page at least once.`,
    expert: `${node} has now uploaded every chunk at least once.`,
    source,
    weight: "turn",
  }),
  completed: (node, _: object) => ({
    label: "has the file",
    eli5: `${node} has the whole book.`,
    expert: `${node} has all chunks.`,
    source,
  }),
} satisfies LogEvents;

// What each promise is called, and what is said when it is broken.

export const invariantInfo = {
  eachChunkOnce: {
    id: "each-chunk-once",
    title: "The server uploads every chunk once before any twice",
    eli5: "The teacher copies no page again while another has never been copied.",
    source: "Cohen 2003; BEP 16",
  },
  reciprocation: {
    id: "reciprocation",
    title: "Reciprocation: no peer passes over its givers twice in a row",
    eli5: "Children who have given you pages mostly come first.",
    source: "Cohen 2003; BEP 3",
  },
};

export const verdicts = {
  again: (chunk: number, missing: number) => ({
    eli5: `The teacher copies page ${chunk} again, though no child has ${plural(missing, "one of the others", "{n} of the others")} yet.`,
    expert: `The server uploads chunk ${chunk} again, while ${plural(missing, "one chunk has", "{n} chunks have")} never left it.`,
  }),
  passedOver: (node: NodeId, giver: NodeId, other: NodeId) => ({
    eli5: `${giver} has given pages to ${node} and wants one. But ${node} again picks somebody who has given nothing lately: ${other}.`,
    expert: `For the second time in a row ${node} unchokes a neighbour that has given it nothing lately, now ${other}, while ${giver} has and is interested.`,
  }),
};

/** What the inspector’s rows are for, by their names. */
export const help = {
  chunks: "The parts of the file that it has.",
  uploads: "The chunk that occupies its uplink now.",
  "waits for": "Chunks that it has asked for. It asks nobody else for them.",
  "last givers": "The peers that sent its last eight chunks. Tit for tat prefers them.",
};

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: RAREST_FIRST,
    label: "rarest first",
    eli5: "Ask for the page that the fewest children have.",
    expert:
      "A peer asks for the chunk with the fewest copies that it knows of. Off: it asks in the file’s order, so all have the same chunks, and the last ones exist only on the server.",
    source: "Cohen 2003",
    realWorld:
      "BitTorrent keeps it. Legout, Urvoy-Keller and Michiardi (2006) measured real swarms and found that it keeps the diversity of the pieces close to ideal.",
  },
  {
    id: TIT_FOR_TAT,
    label: "tit for tat",
    eli5: "Copy pages first for the children who have copied pages for you.",
    expert:
      "A peer unchokes the interested neighbour that has lately sent it the most; every fourth time it draws one at random. Off: it always draws, and a free rider is served as well as anybody.",
    source: "Cohen 2003; BEP 3",
    realWorld:
      "Gnutella had no such rule. Adar and Huberman found in 2000 that almost 70 % of its users shared no files.",
  },
];

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  {
    id: "sharing",
    label: "Peer uploads",
    help: "Whether peers pass chunks on, or only the server uploads.",
    values: [
      { value: "on", label: "On" },
      { value: "off", label: "Off" },
    ],
  },
  {
    id: "peers",
    label: "Peers",
    help: "How many want the file. Each has up to twelve neighbors.",
    range: integerRange(1, 300),
    atStart: true,
    values: [
      { value: "4", label: "4" },
      { value: "10", label: "10" },
      ...["30", "100", "300"].map((value) => ({ value, label: value, costly: true as const })),
    ],
  },
  {
    id: "chunks",
    label: "File size",
    help: "A peer uploads a file of up to 8 chunks at one chunk per second, and a larger one in 60 s, which stand for an hour.",
    range: integerRange(1, 200, "chunks"),
    atStart: true,
    values: [
      { value: "8", label: "Small, 8 chunks" },
      { value: "100", label: "Large, 100 chunks" },
      { value: "200", label: "Large, 200 chunks", costly: true },
    ],
  },
  {
    id: "uplink",
    label: "Server upload speed",
    help: "How fast the server uploads, compared with one peer.",
    range: { min: "0.5", max: "100", unit: "×" },
    atStart: true,
    values: [
      { value: "1", label: "1×" },
      { value: "10", label: "10×" },
    ],
  },
  {
    id: "riders",
    label: "Free riders",
    help: "Peers that download and never upload.",
    range: { min: "0%", max: "90%" },
    atStart: true,
    values: [
      { value: "none", label: "None" },
      { value: "some", label: "1 in 4" },
    ],
  },
];
