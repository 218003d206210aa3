/** What shards and directory tell of themselves. For a child, clerks in a toy shop keep price cards, and a manager has the list. */
import type { Operation } from "../../../kernel/behavior.ts";
import { formatValue } from "../../../kernel/operation.ts";
import type { LogEvents } from "../../../protocols/notes.ts";
import type { HotSpot } from "../balancer.ts";
import type { Move } from "../messages.ts";
import { formatRange } from "../ranges.ts";

export const SPANNER = "Corbett et al. 2012, §2.2";
export const SLICER = "Adya et al. 2016";

export const logEvents = {
  stored: (shard, { key, value }: Operation) => ({
    eli5: `${shard} writes ${formatValue(value)} on card ${key}.`,
    expert: `${shard} stores ${key} = ${formatValue(value)}.`,
    weight: "detail",
  }),
  hot: (dir, { shard, load, mean, relief }: HotSpot) => ({
    eli5: `${dir} sees that ${shard} has too much work.`,
    expert: `${shard} has ${(load / mean).toFixed(1)} times the mean load.${relief ? "" : ` ${dir} finds no move that helps.`}`,
    source: SLICER,
  }),
  balanced: (dir) => ({
    eli5: `${dir} sees no clerk with too much work.`,
    expert: `${dir} finds no hot shard among those that have reported.`,
    weight: "detail",
  }),
  ordered: (dir, { source, range }: Move) => ({
    eli5: `${dir} tells ${source} to give the cards ${formatRange(range)} to ${range.owner}.`,
    expert: `${dir} orders ${source} to move ${formatRange(range)} to ${range.owner}.`,
    source: SPANNER,
  }),
  fenced: (shard, { range }: Move) => ({
    eli5: `${shard} stops answering questions about the cards ${formatRange(range)}.`,
    expert: `${shard} stops serving ${formatRange(range)} and sends the handover to ${range.owner}.`,
    source: SPANNER,
  }),
  "took-over": (shard, { range }: Move) => ({
    eli5: `${shard} now looks after the cards ${formatRange(range)}.`,
    expert: `${shard} has the handover and starts serving ${formatRange(range)}.`,
    source: SPANNER,
  }),
  released: (shard, { range }: Move) => ({
    eli5: `${shard} throws its old cards ${formatRange(range)} away.`,
    expert: `${shard} deletes its rows of ${formatRange(range)}.`,
    weight: "detail",
  }),
  moved: (dir, { range, version }: Move) => ({
    eli5: `${dir} corrects the list: ${range.owner} has the cards ${formatRange(range)}.`,
    expert: `Version ${version} of the map gives ${formatRange(range)} to ${range.owner}.`,
    source: SPANNER,
    weight: "turn",
  }),
} satisfies LogEvents;
