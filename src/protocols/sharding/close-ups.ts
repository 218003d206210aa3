/** Close-ups of the key space, of the panda's row, of a range scan, and of the hot key's share of the reads. */
import {
  defineChecks,
  formatValue,
  figureMetric,
  numberOf,
  valueColor,
  type Bar,
  type Bars,
  type Card,
  type Cards,
  type Token,
  type World,
} from "#sdk";
import { sum } from "./balancer.ts";
import { capacity, capacityOf, type Loads } from "./metrics.ts";
import { contains, formatRange, rangeAt, slotOf, SLOTS } from "./ranges.ts";
import { mapIn, shards } from "./selectors.ts";
import { EMPTY } from "./shard.ts";
import { colorOf } from "./view.ts";
import { HOT_KEY, SALTS, SCANNED } from "./web.ts";

/** The most cards in a row, and the most ranges in the histogram. */
const [MAX_CARDS, MAX_RANGES] = [4, 12];
/** The histogram has a bar for every this many slots. The tallest has `MAX_HEAT` times the average load. */
const [BUCKET, MAX_HEAT] = [50, 7];

/** Draws the directory's map as shelves of packages, with the panda on the one that holds its key. */
export const shelves = figureMetric("shelves", (world) => {
  const cards = mapIn(world)
    .slice(0, MAX_CARDS)
    .map((range): Card => ({
      title: range.owner,
      epoch: colorOf(range.owner),
      tokens: [{ text: formatRange(range), epoch: colorOf(range.owner) }],
      ...(contains(range, slotOf(HOT_KEY, world.settings))
        ? { emblem: "panda", state: "current", stamp: String(HOT_KEY) }
        : { emblem: "package" }),
    }));
  return { type: "cards", title: "The map: who has which packages?", rows: [{ cards }] };
});

/** Compares where the panda is, according to the latest write, with each shard's version of its row. */
export const panda = defineChecks().defineMetric<{
  readonly city: string;
  readonly isSaved: boolean;
}>({
  id: "panda",
  current: true,
  start: () => ({ city: "?", isSaved: false }),
  on: {
    call: (
      state,
      {
        data: {
          operation: { f, key, value },
        },
      },
    ) =>
      f === "write" && key === String(HOT_KEY)
        ? { city: formatValue(value), isSaved: false }
        : state,
    return: (state, { data: { operation, outcome } }) =>
      outcome === "ok" && formatValue(operation.value) === state.city
        ? { ...state, isSaved: true }
        : state,
  },
  read: () => [],
  figure({ city, isSaved }, world) {
    const slot = slotOf(HOT_KEY, world.settings);
    const place = (value: string) => ({ value, epoch: valueColor(value) });
    const copies = shards.all(world).flatMap(({ spec, disk }): Card[] => {
      const { ranges, rows, incoming } = { ...EMPTY, ...disk };
      const row = rows[HOT_KEY] ?? incoming?.rows[HOT_KEY];
      if (!row) return [];
      const card = { title: `${spec.id} says`, ...place(formatValue(row.value)) };
      if (rangeAt(ranges, slot))
        return [
          {
            ...card,
            stamp: "in charge",
            severity: isSaved && card.value !== city ? "bad" : "good",
          },
        ];
      return [
        rows[HOT_KEY]
          ? { ...card, stamp: "fenced", severity: "warning" }
          : { ...card, stamp: "copy", state: "open" },
      ];
    });
    const owner = copies.findLast(({ stamp }) => stamp === "in charge");
    return {
      type: "cards",
      title: "Where’s the panda?",
      rows: [{ cards: [{ title: "Really in", emblem: "panda", ...place(city) }, ...copies] }],
      below: owner ? `Its dinner goes to ${owner.value}.` : "No one is in charge of it right now.",
      ...(owner?.severity === "bad" && { severity: "bad" }),
    };
  },
});

/** Sorts the keys of a range scan into the shards that own them. */
export const scan = figureMetric("scan", (world) => {
  const map = mapIn(world);
  const cards = shards
    .names(world)
    .slice(0, MAX_CARDS)
    .map((title): Card => {
      const epoch = colorOf(title);
      const keys = SCANNED.filter(
        (key) => rangeAt(map, slotOf(key, world.settings))?.owner === title,
      );
      const tokens = keys.map((key) => ({ text: String(key), epoch }));
      return keys.length === 0
        ? { title, emblem: "zzz", state: "idle" }
        : { title, epoch, tokens, tokensPerLine: keys.length > 2 ? 3 : 1, stamp: "asked" };
    });
  return {
    type: "cards",
    title: `Who has packages ${SCANNED[0]} to ${SCANNED.at(-1)}?`,
    rows: [{ cards }],
  };
});

const busiestShare = ({ reads }: Loads): number =>
  Math.max(0, ...Object.values(reads)) / (sum(Object.values(reads)) || 1);

/** Draws the latest batch of reads over the slots, in the colors of their owners. */
function heatMap(loads: Loads, world: World): Bars | null {
  const map = mapIn(world);
  if (map.length > MAX_RANGES) return null;
  const slots = loads.latest.keys.map((key) => slotOf(key, world.settings));
  const bars = map.flatMap(({ low, high, owner }) => {
    const starts = [low];
    for (let next = BUCKET * (Math.floor(low / BUCKET) + 1); next <= high; next += BUCKET)
      starts.push(next);
    return starts.map((from, i): Bar => {
      const to = starts[i + 1] ?? high + 1;
      const share = slots.filter((slot) => slot >= from && slot < to).length / (slots.length || 1);
      // The minimum keeps a range's color visible when no one reads it.
      const value = Math.max(0.15, (share * SLOTS) / (to - from));
      return {
        label: i === starts.length >> 1 ? owner : "",
        value,
        text: "",
        epoch: colorOf(owner),
      };
    });
  });
  const unit = world.settings.parameters["placement"] === "hash" ? "hash" : "package";
  const below = `The busiest shard gets ${Math.round(100 * busiestShare(loads))}%.`;
  return {
    type: "bars",
    title: `The reads, from ${unit} 0 to 999`,
    direction: "columns",
    max: MAX_HEAT,
    bars,
    ...(slots.length > 0 && { below }),
  };
}

/** Out of 100 reads, shows those that go to the busiest shard and to an average one. The hot key's are pandas. */
function hotKey(loads: Loads, world: World): Cards {
  const { parameters } = world.settings;
  const busiest = 100 * busiestShare(loads);
  const others = busiest && (100 - busiest) / Math.max(1, shards.all(world).length - 1);
  const keys = { "hot-key": 1, salted: SALTS }[parameters["traffic"]!];
  const pandas = keys ? Math.round((100 * numberOf(parameters["hot-share"])) / keys) : 0;
  const line = (title: string, percent: number, hot: number): Card => ({
    title: `${title}: ${Math.round(percent)}%`,
    tokens: Array.from({ length: Math.round(percent) }, (_, i): Token => ({
      emblem: i < hot ? "panda" : "package",
    })),
    tokensPerLine: 10,
  });
  const factor = capacityOf(loads, world);
  return {
    type: "cards",
    title: "Each picture is 1% of the reads",
    rows: [
      { cards: [{ ...line("The busiest shard", busiest, pandas), tone: "leader" }] },
      { cards: [{ ...line("A typical shard", others, 0), tone: "follower" }] },
    ],
    below:
      factor === null
        ? ""
        : `${shards.all(world).length} shards do the work of ${factor.toFixed(1)} machines.`,
  };
}

export const heat = { ...capacity, id: "heat", read: () => [], plots: () => [], figure: heatMap };
export const pandaLine = {
  ...capacity,
  id: "line",
  read: () => [],
  plots: () => [],
  figure: hotKey,
};
