/** Describes how the client, the root, the leaves, and their messages are drawn. Each shard has its own color. */
import {
  clientRenderer,
  inMemory,
  createLegend,
  createMessageRenderer,
  createRenderer,
  type Cell,
  type ClientReply,
  type MessageStyles,
  type NodeRenderer,
  type StateStyle,
} from "#sdk";
import { help, logEvents } from "./text.ts";
import { LEAF, STALL, type Leaf } from "./leaf.ts";
import type { Coverage, SearchMessage } from "./messages.ts";
import { ROOT, type Root } from "./root.ts";
import { bestScores, scoresOf, shardsOn, shardsUpTo, type Hit } from "./shards.ts";

const withCommas = (scores: string) => scores.replaceAll(" ", ", ");

const hedge = { glyph: "star", tone: "leader", label: "hedge", legend: "hedged query" } as const;
const messages: MessageStyles<SearchMessage> = {
  Query: {
    glyph: "triangle",
    tone: "leader",
    label: ({ hedged }) => (hedged ? hedge.label : "query"),
    legend: "query",
    varies: ({ hedged, shard }) => ({
      value: String(shard),
      ...(hedged && { glyph: hedge.glyph }),
    }),
  },
  Answer: {
    glyph: "circle",
    tone: "follower",
    label: ({ hits }) => withCommas(scoresOf(hits)),
    legend: "a shard’s best hits",
    varies: ({ shard }) => ({ value: String(shard) }),
  },
};

const describeCoverage = ({ searched, shards }: Coverage) => `${searched} of ${shards} shards`;

const result = {
  glyph: "circle",
  tone: "client",
  label: ({ about }: ClientReply) => describeCoverage(about as Coverage),
  legend: "result",
} as const;
const styles = { ...messages, ClientReply: result };
const message = createMessageRenderer<SearchMessage>(styles);

const rootStyle = { role: "idle", tone: "leader", shape: "hexagon" } as const;
const rootStyles = { idle: rootStyle, gathering: { ...rootStyle, role: "waiting" } };
const leafStyles = {
  ready: { role: "leaf", tone: "follower", shape: "circle", legend: "leaf" },
  slow: { role: "slow", tone: "candidate", shape: "diamond", ring: "stall", legend: "slow leaf" },
} satisfies Record<string, StateStyle>;

const cellsOf = (hits: readonly Hit[] = []): Cell[] =>
  hits.map(({ shard, page, score }) => ({
    text: String(score),
    epoch: shard,
    settled: true,
    title: `page ${page} of shard ${shard}, score ${score}`,
  }));

/** Shows a partial or slow result as degraded, and an empty one or one that falsely claims to be complete as failed. */
const answer: NonNullable<NodeRenderer["answer"]> = (
  { operation, outcome, value, data },
  took = 0,
) => {
  if (outcome !== "ok") return {};
  const coverage = data as Coverage;
  const [text, note] = [withCommas(String(value)), describeCoverage(coverage)];
  if (coverage.searched === 0) return { service: "failed", text: "No results", note };
  if (coverage.searched < coverage.shards) return { service: "degraded", text, note, glad: true };
  if (value !== bestScores(shardsUpTo(coverage.shards), operation.key!))
    return { service: "failed", text, note: "wrong results" };
  return took > STALL ? { service: "degraded", text, note: "so slow!" } : { text, note };
};

/** A leaf's first shard is its own, and the second is a spare copy. */
const shardRow = (shard: number, i: number) => ({
  value: String(shard),
  text: `${i === 0 ? "Shard" : "Spare"} ${shard}`,
});

const renderers = {
  client: { ...clientRenderer(message, ({ key }) => `Show me ${key}!`), answer },
  [ROOT]: createRenderer<Root>({
    body: "server",
    room: { rows: 2, status: 0 },
    stateStyles: rootStyles,
    logEvents,
    help,
    message,
    view(root, stateName) {
      const { op, word, searched, shards, missing, hits } = root;
      if (op === 0) return {};
      const caption = describeCoverage(root);
      const conflict = searched + missing.length > shards;
      const row = { value: "0", pending: stateName !== "idle", conflict };
      return {
        caption,
        severity: conflict ? "bad" : "plain",
        rows: [
          { ...row, text: `${searched} of ${shards}`, title: `The root has counted ${caption}.` },
          {
            ...row,
            text: `best: ${hits[0]?.score ?? "?"}`,
            title: "The best score so far.",
          },
        ],
        cells: cellsOf(hits),
        fields: inMemory({ word, missing: missing.join(", ") || "none" }),
      };
    },
  }),
  [LEAF]: createRenderer<Leaf>({
    body: "database",
    room: { rows: 2 },
    stateStyles: leafStyles,
    logEvents,
    help,
    message,
    view: ({ shards, last, stalls }, stateName) => ({
      rows: shards.map(shardRow),
      ...(stateName === "slow" && { caption: "slow", severity: "warning" }),
      cells: cellsOf(last?.hits),
      fields: inMemory({ stalls }),
    }),
  }),
};

/** Returns the renderers for this many leaves. A crashed leaf still shows which shards it stores. */
export const renderersFor = (servers: number): Record<string, NodeRenderer> => ({
  ...renderers,
  [LEAF]: {
    ...renderers[LEAF],
    down: (disk, node) => ({
      ...renderers[LEAF].down(disk),
      ...(node && { rows: shardsOn(node.id, servers).map(shardRow) }),
    }),
  },
});

export const legend = createLegend([leafStyles], {
  ...styles,
  hedge,
});
