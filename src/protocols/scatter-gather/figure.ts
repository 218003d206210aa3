/** Draws the latest search twice: as a timeline of the wait for each shard, and as the hits that the root merges. */
import {
  defineChecks,
  MILLISECOND,
  nodeSelectors,
  ruleOn,
  SECOND,
  valueColor,
  type Card,
  type Micros,
  type Timeline,
  type Token,
  type VisualMetric,
  type World,
} from "#sdk";
import { STALL } from "./leaf.ts";
import type { SearchMessage } from "./messages.ts";
import { ROOT, USER, type Root } from "./root.ts";
import { COUNT_ONCE, tuning } from "./settings.ts";
import { shardsUpTo, type Hit } from "./shards.ts";
import type { logEvents } from "./text.ts";

const roots = nodeSelectors<Root>(ROOT);

/** A larger search shows only this many shards, picking the slowest. */
const MAX_LINES = 4;
/** The timeline covers at least this much time, so that fast and slow searches have the same scale. */
const MIN_LENGTH = 1_600 * MILLISECOND;

interface Search {
  readonly op: number;
  readonly shards: number;
  /** When the client searched. */
  readonly asked: Micros | null;
  /** When the root sent its queries, sent its hedges, and stopped waiting. Each is null until then. */
  readonly began: Micros | null;
  readonly hedged: Micros | null;
  readonly ended: Micros | null;
  /** The first response for each shard. */
  readonly responses: Readonly<
    Record<
      number,
      { readonly at: Micros; readonly hits: readonly Hit[]; readonly countedTwice: boolean }
    >
  >;
  /** How long the client waited, once it has stopped waiting. */
  readonly waited: Micros | null;
}

const emptySearch = ({ settings }: World): Search => ({
  op: 0,
  shards: tuning(settings).fanOut,
  asked: null,
  began: null,
  hedged: null,
  ended: null,
  responses: {},
  waited: null,
});

const secondsOf = (time: Micros): number => Number((time / SECOND).toFixed(2));

function spansOf(
  { began, hedged, ended, responses }: Search,
  shard: number,
  now: Micros,
): Timeline["spans"] {
  if (began === null) return [];
  const response = responses[shard];
  const to = response?.at ?? ended;
  const color = { epoch: valueColor(String(shard)) };
  const isBad = (to ?? now) - began > STALL || (response ? response.countedTwice : ended !== null);
  const style = isBad ? { tone: "traitor" as const } : color;
  const text = response?.countedTwice
    ? "counted twice"
    : response
      ? `${secondsOf(response.at - began)} s`
      : "missing";
  const last = to === null ? { to, ...style, state: "open" as const } : { to, ...style, text };
  if (hedged === null || (response && response.at <= hedged)) return [{ from: began, ...last }];
  return [
    { from: began, to: hedged, ...color, state: "open" },
    { from: hedged, ...last, text: response && !isBad ? `${text} (hedged)` : to ? text : "hedged" },
  ];
}

function shownShards({ shards, responses }: Search): number[] {
  const arrival = (shard: number): Micros => responses[shard]?.at ?? Number.MAX_SAFE_INTEGER;
  return shardsUpTo(shards)
    .toSorted((a, b) => arrival(b) - arrival(a))
    .slice(0, MAX_LINES)
    .toSorted((a, b) => a - b);
}

export const timeline = defineChecks<typeof logEvents, SearchMessage>().defineMetric<Search>({
  id: "timeline",
  current: true,
  start: emptySearch,
  on: {
    call: (_, { time }, world) => ({ ...emptySearch(world), asked: time }),
    log: {
      scattered: ({ asked }, { shards }, { time }, world) => ({
        ...emptySearch(world),
        op: roots.getContext(world.node(ROOT))!.op,
        shards,
        asked,
        began: time,
      }),
      hedged: (search, _, { time }) => ({ ...search, hedged: time }),
      replied: (search, _, { time }) => ({ ...search, ended: time }),
    },
    deliver: {
      Answer(search, { op, shard, hits }, { time }, { settings }) {
        if (op !== search.op || search.ended !== null) return search;
        const first = search.responses[shard];
        if (first && ruleOn(settings, COUNT_ONCE)) return search;
        const response = first
          ? { ...first, countedTwice: true }
          : { at: time, hits, countedTwice: false };
        return { ...search, responses: { ...search.responses, [shard]: response } };
      },
    },
    crash: (search, { node, time }) =>
      node === ROOT ? { ...search, ended: search.ended ?? time } : search,
    return: (search, { time, data: { op, began } }) =>
      op === search.op ? { ...search, waited: time - began } : search,
  },
  read: () => [],
  figure(search, { time }) {
    const { asked, ended, waited, shards } = search;
    const from = asked ?? time;
    const wait: Timeline["spans"][number] =
      waited === null
        ? { from, to: null, tone: "client", state: "open" }
        : { from, to: from + waited, tone: "client", text: `${secondsOf(waited)} s` };
    const subject = shards > MAX_LINES ? "The slowest shards" : "Who waits how long";
    return {
      type: "times",
      title: subject,
      from,
      to: Math.max(from + MIN_LENGTH, waited === null ? (ended ?? time) : from + waited),
      stopwatch: true,
      lines: [
        { label: USER, spans: asked === null ? [] : [wait] },
        ...shownShards(search).map((shard) => ({
          label: `Shard ${shard}`,
          spans: spansOf(search, shard, time),
        })),
      ],
    };
  },
});

/** The pictures of the pages that a search finds, by its word. */
const PICTURES: Readonly<Record<string, readonly string[]>> = {
  cats: ["cat-face", "black-cat", "smiling-cat-with-heart-eyes", "cat", "grinning-cat"],
  owls: ["owl"],
  ships: ["sailboat"],
};

/** Shows each shard's hits next to the best ones that the root has kept. */
export const merge: VisualMetric<Search> = {
  ...timeline,
  id: "merge",
  figure(search, world) {
    const root = roots.getContext(world.node(ROOT));
    if (!root) return null;
    const pictures = PICTURES[root.word] ?? ["page-facing-up"];
    const isKept = (hit: Hit) =>
      root.hits.some((h) => h.shard === hit.shard && h.page === hit.page);
    const token = (hit: Hit): Token => ({
      text: String(hit.score),
      emblem: pictures[hit.score % pictures.length]!,
      epoch: valueColor(String(hit.shard)),
      ...(!isKept(hit) && { state: "gone" }),
    });
    const cards = shownShards(search).map((shard): Card => {
      const response = search.responses[shard];
      return {
        title: `Shard ${shard}`,
        epoch: valueColor(String(shard)),
        ...(response
          ? { tokens: response.hits.map(token), tokensPerLine: 1 }
          : { emblem: "hourglass-not-done", state: "open" }),
        ...(response?.countedTwice && { severity: "bad", stamp: "twice" }),
        ...(!response && search.ended !== null && { severity: "bad", stamp: "missing" }),
      };
    });
    const top: Card = {
      title: "Top 3",
      tone: "leader",
      link: { sign: "to" },
      state: "current",
      ...(root.hits.length > 0
        ? { tokens: root.hits.map(token), tokensPerLine: 1 }
        : { emblem: "trophy" }),
    };
    const title =
      search.shards > MAX_LINES ? "The slowest shards, and the best hits" : "The best hits so far";
    return { type: "cards", title, rows: [{ cards: [...cards, top] }] };
  },
};
