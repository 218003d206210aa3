/** Close-ups of the key space, of the panda's row, of a range scan, and of the hot key's share of the reads. */
import {
  contextOf,
  defineChecks,
  formatValue,
  figureMetric,
  numberOf,
  valueColor,
  type Bar,
  type Bars,
  type Card,
  type CardRow,
  type Cards,
  type Token,
  type World,
} from "#sdk";
import { sum } from "./balancer.ts";
import type { Cache } from "./client.ts";
import { capacity, capacityOf, type Loads } from "./metrics.ts";
import { contains, formatRange, rangeAt, slotOf, SLOTS } from "./ranges.ts";
import { mapIn, shards } from "./selectors.ts";
import { EMPTY } from "./shard.ts";
import { cityInk, colorOf } from "./view.ts";
import { HOT_KEY, SALTS, SCANNED } from "./web.ts";

/** The most cards in a row, and the most ranges in the histogram. */
const [MAX_CARDS, MAX_RANGES] = [4, 12];
/** The first slot of each bar in the histogram. The hot range has narrower bars, so that its splits show. */
const BAR_STARTS = [0, 25, 50, 75, ...Array.from({ length: 18 }, (_, i) => 100 + 50 * i)];
/** The percentage of the reads that fills the histogram. */
const MAX_HEAT = 20;
/** The slots that the histogram labels. */
const TICKS = new Set([0, 50, 100, 250, 500, 750]);

/** Shows the first ranges of the directory's map, with the panda in the one that holds its key. */
export const owners = figureMetric("owners", (world) => {
  const cards = mapIn(world)
    .slice(0, MAX_CARDS)
    .map((range): Card => ({
      title: `${range.owner}: ${formatRange(range)}`,
      epoch: colorOf(range.owner),
      tokens: [
        contains(range, slotOf(HOT_KEY, world.settings))
          ? { emblem: "panda", text: String(HOT_KEY) }
          : { emblem: "package", text: "…" },
      ],
    }));
  return { type: "cards", title: "The map: who has which packages?", rows: [{ cards }] };
});

/** Shows the ranges that Alice has cached. */
export const cachedRanges = figureMetric("cached", (world) => {
  const cache = contextOf<Cache>(world.node("c1"))?.cache ?? [];
  const rows = cache.slice(0, 2).map((range): CardRow => {
    const epoch = colorOf(range.owner);
    return {
      cards: [
        { emblem: "memo", value: formatRange(range), epoch },
        { value: range.owner, epoch, link: { sign: "to", text: "ask" } },
      ],
    };
  });
  const nothing: CardRow = { cards: [{ emblem: "memo", value: "Nothing yet", state: "open" }] };
  return { type: "cards", title: "What c1 remembers", rows: rows.length > 0 ? rows : [nothing] };
});

/** Three consecutive keys, from the packages that are newest when the lesson introduces hashing. */
const NEIGHBORS = [781, 782, 783];

/** Follows three consecutive keys to their slots and their shards. */
export const hashing = figureMetric("hashing", (world) => ({
  type: "cards",
  title: "Three neighbors part ways",
  rows: NEIGHBORS.map((key): CardRow => {
    const slot = slotOf(key, world.settings);
    const owner = rangeAt(mapIn(world), slot)?.owner ?? "?";
    return {
      cards: [
        { emblem: "package", value: String(key) },
        { value: String(slot), link: { sign: "to", text: "hash" } },
        { tokens: [{ text: owner, epoch: colorOf(owner) }], link: { sign: "to", text: "shard" } },
      ],
    };
  }),
}));

/** Shows where “key mod N” would put a few keys, before and after a fifth shard is added. */
export const modulo = figureMetric("modulo", () => ({
  type: "cards",
  title: "Divide by N, and keep the remainder",
  rows: [4, 5].map((n): CardRow => ({
    label: `N = ${n}`,
    cards: [423, 424, 425, 426, 427].map((key): Card => {
      const owner = `s${(key % n) + 1}`;
      const moves = key % n !== key % 4;
      return {
        title: String(key),
        value: String(key % n),
        // The fifth shard isn't in the run, so it has no display name.
        tokens: [{ text: "ABCDE".charAt(key % n), epoch: colorOf(owner) }],
        ...(n > 4 && { stamp: moves ? "moves" : "stays", severity: moves ? "warning" : "good" }),
      };
    }),
  })),
}));

const CITY = "Rome";

/** Returns a shard's packages, each with its city. */
const packagesOn = ({ disk }: ReturnType<typeof shards.all>[number]) =>
  Object.entries({ ...EMPTY, ...disk }.rows).map(([key, { value }]) => ({
    key,
    city: formatValue(value),
  }));

const keyToken = ({ key, city }: { key: string; city: string }): Token => ({
  text: key,
  epoch: valueColor(cityInk(city)),
});

/** Shows what a local index on each shard would list for a city. The protocol keeps no index. */
export const localIndexes = figureMetric("local-indexes", (world) => {
  const cards = shards
    .all(world)
    .slice(0, MAX_CARDS)
    .map((shard): Card => {
      const tokens = packagesOn(shard)
        .filter(({ city }) => city === CITY)
        .map(keyToken);
      return {
        title: shard.spec.id,
        epoch: colorOf(shard.spec.id),
        tokens: tokens.length > 0 ? tokens : [{ text: "none", state: "open" }],
        stamp: "asked",
      };
    });
  return { type: "cards", title: `Each shard’s own list for ${CITY}`, rows: [{ cards }] };
});

/** Shows what a global index would list for each city, and which shard could store each list. */
export const globalIndex = figureMetric("global-index", (world) => {
  const packages = shards.all(world).flatMap(packagesOn);
  const cities = [...new Set(packages.map(({ city }) => city))].toSorted().slice(0, MAX_CARDS);
  const hosts = shards.names(world);
  const cards = cities.map((city, i): Card => {
    const host = hosts[i % hosts.length]!;
    return {
      title: `${host}: ${city}`,
      epoch: colorOf(host),
      tokens: packages.filter((row) => row.city === city).map(keyToken),
      ...(city === CITY && { state: "current", stamp: "asked" }),
    };
  });
  const title = "Each city’s whole list, on one shard";
  return cards.length > 0 ? { type: "cards", title, rows: [{ cards }] } : null;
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
    const place = (value: string) => ({ value, epoch: valueColor(cityInk(value)) });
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
    const hunger: Card = owner?.severity === "bad" ? { severity: "bad", stamp: "no dinner" } : {};
    return {
      type: "cards",
      title: "Where’s the panda?",
      rows: [
        { cards: [{ title: "Really in", emblem: "panda", ...place(city), ...hunger }, ...copies] },
      ],
      below: !owner
        ? "No one is in charge of it right now."
        : isSaved || owner.value === city
          ? `Its dinner goes to ${owner.value}.`
          : "Dinner waits until the write is saved.",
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
  const bars = BAR_STARTS.map((from, i): Bar => {
    const to = BAR_STARTS[i + 1] ?? SLOTS;
    const reads = slots.filter((slot) => slot >= from && slot < to).toSorted((a, b) => a - b);
    // A bar that spans two ranges belongs to the one that gets most of its reads.
    const range = rangeAt(map, reads[Math.floor(reads.length / 2)] ?? from);
    // The minimum keeps a range's color visible when no one reads it.
    const value = Math.max(0.4, (100 * reads.length) / (slots.length || 1));
    return {
      label: TICKS.has(from) ? String(from) : "",
      value,
      ...(range && {
        text: range.low === from || value > MAX_HEAT / 2 ? range.owner : "",
        epoch: colorOf(range.owner),
      }),
    };
  });
  const unit = world.settings.parameters["placement"] === "hash" ? "hash" : "package";
  const total = sum(Object.values(loads.reads)) || 1;
  const below =
    shards.all(world).length > MAX_CARDS
      ? `The busiest shard gets ${Math.round(100 * busiestShare(loads))}%.`
      : shards
          .names(world)
          .map((id) => `${id}: ${Math.round((100 * (loads.reads[id] ?? 0)) / total)}%`)
          .join(" · ");
  return {
    type: "bars",
    title: `The reads, from ${unit} 0 to 999`,
    direction: "columns",
    max: MAX_HEAT,
    bars,
    ...(slots.length > 0 && { below }),
  };
}

/** Compares the shards' shares of the latest batch of reads. */
function loadBars({ reads }: Loads, world: World): Bars | null {
  const names = shards.names(world);
  if (names.length > MAX_CARDS) return null;
  const total = sum(Object.values(reads)) || 1;
  const bars = names.map((id): Bar => {
    const value = Math.round((100 * (reads[id] ?? 0)) / total);
    return { label: id, value, text: `${value}%`, epoch: colorOf(id) };
  });
  return { type: "bars", title: "Who gets the reads?", direction: "rows", max: 100, bars };
}

/** Says how many machines' worth of work the shards do, once that is known. */
function worthOf(loads: Loads, world: World): string {
  const factor = capacityOf(loads, world);
  if (factor === null) return "";
  return `${shards.all(world).length} shards do the work of ${factor.toFixed(factor < 9.95 ? 1 : 0)} machines.`;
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
  return {
    type: "cards",
    title: "Each picture is 1% of the reads",
    rows: [
      { cards: [{ ...line("The busiest shard", busiest, pandas), tone: "leader" }] },
      { cards: [{ ...line("A typical shard", others, 0), tone: "follower" }] },
    ],
    below: worthOf(loads, world),
  };
}

/** Draws a dot for every shard, and fills in those that have the hot key or a salted copy of it. */
function everyShard(loads: Loads, world: World): Cards {
  const copies = world.settings.parameters["traffic"] === "salted" ? SALTS : 1;
  const holders = new Set(
    Array.from(
      { length: copies },
      (_, salt) => rangeAt(mapIn(world), slotOf(HOT_KEY + salt, world.settings))?.owner,
    ),
  );
  const keys: Card = {
    title: copies > 1 ? `${copies} copies of the panda` : "One panda",
    tone: "leader",
    // The protocol adds the salt to the key, because its keys are numbers. Real systems append it.
    tokens: Array.from({ length: copies }, (_, salt): Token => ({
      text: copies > 1 ? `${HOT_KEY}-${salt}` : String(HOT_KEY),
      severity: "good",
    })),
    tokensPerLine: 5,
  };
  const cluster: Card = {
    title: `All ${shards.all(world).length} shards`,
    tone: "follower",
    tokens: shards
      .names(world)
      .map((id): Token => (holders.has(id) ? { severity: "good" } : { state: "open" })),
    tokensPerLine: 20,
  };
  return {
    type: "cards",
    title: "Which shards have the panda?",
    rows: [{ cards: [keys] }, { cards: [cluster] }],
    below: `The busiest shard gets ${Math.round(100 * busiestShare(loads))}%.`,
  };
}

export const heat = { ...capacity, id: "heat", read: () => [], plots: () => [], figure: heatMap };
export const shardLoads = { ...heat, id: "loads", figure: loadBars };
export const pandaLine = {
  ...capacity,
  id: "line",
  read: () => [],
  plots: () => [],
  figure: hotKey,
};
export const pandaShards = { ...pandaLine, id: "cluster", figure: everyShard };
