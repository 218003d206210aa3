/** How the root, the leaves and their messages show. A hit has the colour of its shard. */
import {
  clientRenderer,
  clientStyle,
  inMemory,
  createLegend,
  createMessageRenderer,
  createRenderer,
  type Cell,
  type ClientReply,
  type MessageStyles,
  type Settings,
  type StateStyle,
} from "#sdk";
import { help, logEvents } from "./text.ts";
import { LEAF, type Leaf } from "./leaf.ts";
import type { Coverage, SearchMessage } from "./messages.ts";
import { ROOT, type Root } from "./root.ts";
import { tuning } from "./settings.ts";
import type { Hit } from "./shards.ts";

/** Among more than eight servers there is no room for single hits. */
const showsDetails = (settings: Settings): boolean => tuning(settings).servers <= 8;

const hedge = { glyph: "star", tone: "leader", label: "hedge", legend: "hedged query" } as const;
const messages: MessageStyles<SearchMessage> = {
  Query: {
    glyph: "triangle",
    tone: "leader",
    label: ({ hedged }) => (hedged ? hedge.label : "query"),
    legend: "query",
    varies: ({ hedged }) => (hedged ? { glyph: hedge.glyph } : {}),
  },
  Answer: { glyph: "circle", tone: "follower", label: "hits", legend: "best hits of a shard" },
};

function coverageOf({ about }: ClientReply): string {
  const { searched, shards } = about as Coverage;
  return `${searched} of ${shards} shards`;
}
const result = { glyph: "circle", tone: "client", label: coverageOf, legend: "result" } as const;
const styles = { ...messages, ClientReply: result };
const message = createMessageRenderer<SearchMessage>(styles);

const rootStyle = { role: "idle", tone: "leader", shape: "hexagon", legend: "root" } as const;
const rootStyles = { idle: rootStyle, gathering: { ...rootStyle, role: "waits" } };
const leafStyles = {
  ready: { role: "leaf", tone: "follower", shape: "circle", legend: "leaf" },
  slow: { role: "slow", tone: "candidate", shape: "dashed", ring: "stall", legend: "slow leaf" },
} satisfies Record<string, StateStyle>;

const cellsOf = (settings: Settings, hits: readonly Hit[] = []): Cell[] =>
  (showsDetails(settings) ? hits : []).map(({ shard, page, score }) => ({
    text: String(score),
    epoch: shard,
    settled: true,
    title: `page ${page} of shard ${shard}, score ${score}`,
  }));

export const renderers = {
  client: clientRenderer(message),
  [ROOT]: createRenderer<Root>({
    body: "server",
    stateStyles: rootStyles,
    logEvents,
    help,
    message,
    view: ({ settings, op, word, searched, shards, missing, hits }) =>
      op === 0
        ? {}
        : {
            caption: `${searched} of ${shards} shards`,
            cells: cellsOf(settings, hits),
            fields: inMemory({ word, missing: missing.join(", ") || "none" }),
          },
  }),
  [LEAF]: createRenderer<Leaf>({
    body: "database",
    stateStyles: leafStyles,
    logEvents,
    help,
    message,
    view: ({ settings, last, stalls }) => ({
      ...(last && showsDetails(settings) && { caption: `shard ${last.shard}` }),
      cells: cellsOf(settings, last?.hits),
      fields: inMemory({ stalls }),
    }),
  }),
};

export const legend = createLegend([{ clientLook: clientStyle }, rootStyles, leafStyles], {
  ...styles,
  hedge,
});
