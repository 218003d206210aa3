/** Draws the latest search twice: as a timeline of the wait for each shard, and as the hits that the root merges. */
import {
  defineChecks,
  MILLISECOND,
  nodeSelectors,
  plural,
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
import { LEAF, STALL } from "./leaf.ts";
import type { SearchMessage } from "./messages.ts";
import { ROOT, USER, type Root } from "./root.ts";
import { COUNT_ONCE, DEADLINE, timeTo, tuning } from "./settings.ts";
import { firstReplica, shardsUpTo, type Hit } from "./shards.ts";
import type { logEvents } from "./text.ts";

const roots = nodeSelectors<Root>(ROOT);

/** A larger search shows only this many shards, picking the slowest. */
const MAX_LINES = 4;
/** The timeline covers at least this much time, so that fast and slow searches have the same scale. */
const MIN_LENGTH = 1_600 * MILLISECOND;
/** Past a deadline, the timeline keeps growing up to this length, so that it has the same scale as a search without one. */
const MAX_LENGTH = 5 * SECOND;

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
  /** When each shard's first replica responded, even if that was too late to count. */
  readonly originals: Readonly<Record<number, Micros>>;
  /** How many hedged requests the root sent, and when their responses arrived. */
  readonly hedges: number;
  readonly hedgeResponses: readonly Micros[];
  /** How long the client waited, once it has stopped waiting. */
  readonly waited: Micros | null;
  /** What the root replied, and whether that reached the client in time. */
  readonly reply: Pick<Root, "word" | "hits" | "searched"> | null;
  readonly isAnswered: boolean;
}

const emptySearch = ({ settings }: World): Search => ({
  op: 0,
  shards: tuning(settings).fanOut,
  asked: null,
  began: null,
  hedged: null,
  ended: null,
  responses: {},
  originals: {},
  hedges: 0,
  hedgeResponses: [],
  waited: null,
  reply: null,
  isAnswered: false,
});

const secondsOf = (time: Micros): number => Number((time / SECOND).toFixed(2));

/** Returns the wait for a shard, which ends with the first response from either replica. */
function spansOf(
  { began: from, ended, responses, originals }: Search,
  shard: number,
  now: Micros,
): Timeline["spans"] {
  if (from === null) return [];
  const [response, to = null] = [responses[shard], originals[shard]];
  const color = { epoch: valueColor(String(shard)) };
  const bad = { tone: "traitor" } as const;
  if (!response && ended !== null) return [{ from, to: ended, ...bad, text: "missing" }];
  if (response?.countedTwice) return [{ from, to: response.at, ...bad, text: "counted twice" }];
  if (response && response.at !== to)
    return [{ from, to: response.at, ...color, text: "via hedge" }];
  const style = (to ?? now) - from > STALL ? bad : color;
  return to === null
    ? [{ from, to, ...style, state: "open" }]
    : [{ from, to, ...style, text: `${secondsOf(to - from)} s` }];
}

/** Returns a line with one bar for all of the hedged requests, if there are any. */
function hedgeLines({ hedged: from, ended, hedges, hedgeResponses }: Search): Timeline[] {
  if (from === null) return [];
  const span = { from, tone: "leader", text: plural(hedges, "{n} query", "{n} queries") } as const;
  const to = hedgeResponses[hedges - 1];
  return [
    {
      label: "Hedge",
      spans: [to === undefined ? { ...span, to: ended, state: "open" } : { ...span, to }],
    },
  ];
}

/** Returns the time of the search's deadline if a crashed leaf could make it matter. */
function deadlineOf({ began }: Search, world: World): Micros | null {
  const isLeafDown = world.nodes.some(
    ({ spec, status }) => spec.kind === LEAF && status === "crashed",
  );
  return began !== null && isLeafDown && ruleOn(world.settings, DEADLINE)
    ? began + timeTo("deadline", world.settings)
    : null;
}

function shownShards({ shards, responses }: Search, count = MAX_LINES): number[] {
  const arrival = (shard: number): Micros => responses[shard]?.at ?? Number.MAX_SAFE_INTEGER;
  return shardsUpTo(shards)
    .toSorted((a, b) => arrival(b) - arrival(a))
    .slice(0, count)
    .toSorted((a, b) => a - b);
}

export const timeline = defineChecks<typeof logEvents, SearchMessage>().defineMetric<Search>({
  id: "timeline",
  current: true,
  start: emptySearch,
  on: {
    call: (_, { time }, world) => ({ ...emptySearch(world), asked: time }),
    log: {
      scattered: ({ asked, waited }, { shards }, { time }, world) => ({
        ...emptySearch(world),
        op: roots.getContext(world.node(ROOT))!.op,
        shards,
        asked,
        waited,
        began: time,
      }),
      hedged: (search, { queries }, { time }) => ({ ...search, hedged: time, hedges: queries }),
      replied(search, _, { time }, world) {
        const { word, hits, searched } = roots.getContext(world.node(ROOT))!;
        return { ...search, ended: time, reply: { word, hits, searched } };
      },
    },
    deliver: {
      Answer(before, { op, shard, hits }, { time, peer }, { settings }) {
        if (op !== before.op) return before;
        const search =
          peer === firstReplica(shard)
            ? { ...before, originals: { [shard]: time, ...before.originals } }
            : { ...before, hedgeResponses: [...before.hedgeResponses, time] };
        if (search.ended !== null) return search;
        const first = search.responses[shard];
        if (first && ruleOn(settings, COUNT_ONCE)) return search;
        const response = first
          ? { ...first, countedTwice: true }
          : { at: time, hits, countedTwice: false };
        return { ...search, responses: { ...search.responses, [shard]: response } };
      },
    },
    crash(search, { node, time }, world) {
      if (node === USER) return emptySearch(world);
      return node === ROOT ? { ...search, ended: search.ended ?? time } : search;
    },
    return: (search, { time, data: { began, outcome } }) => ({
      ...search,
      waited: time - began,
      isAnswered: outcome === "ok",
    }),
  },
  read: () => [],
  figure(search, world) {
    const { time } = world;
    const { asked, ended, waited, shards } = search;
    const from = asked ?? time;
    const wait: Timeline["spans"][number] =
      waited === null
        ? { from, to: null, tone: "client", state: "open" }
        : {
            from,
            to: from + waited,
            tone: waited > STALL ? "traitor" : "client",
            text: `${secondsOf(waited)} s`,
          };
    const deadline = deadlineOf(search, world);
    const end = waited === null ? (ended ?? time) : from + waited;
    const pastDeadline =
      deadline === null ? 0 : Math.max(deadline + SECOND / 2, Math.min(time, from + MAX_LENGTH));
    // The hedges' line takes the place of the fastest shard's, so that the timeline still fits a phone.
    const count = search.hedged === null ? MAX_LINES : MAX_LINES - 1;
    const subject = shards > count ? "The slowest shards" : "Who waits how long";
    return {
      type: "times",
      title: subject,
      from,
      to: Math.max(from + MIN_LENGTH, end, pastDeadline),
      stopwatch: true,
      lines: [
        { label: USER, spans: asked === null ? [] : [wait] },
        ...shownShards(search, count).map((shard): Timeline => ({
          label: `Shard ${shard}`,
          spans: spansOf(search, shard, time),
        })),
        ...hedgeLines(search),
      ],
    };
  },
});

/** The pictures of the pages that a search finds, by its word. */
const PICTURES: Readonly<Record<string, readonly string[]>> = {
  cats: ["grinning-cat", "black-cat", "smiling-cat-with-heart-eyes", "cat", "lion"],
  owls: ["owl"],
  ships: ["sailboat"],
};

export const picturesFor = (word: string): readonly string[] =>
  PICTURES[word] ?? ["page-facing-up"];

/** Shows each shard's hits next to the best ones that the root has kept. */
export const merge: VisualMetric<Search> = {
  ...timeline,
  id: "merge",
  figure(search, world) {
    const root = roots.getContext(world.node(ROOT));
    if (!root) return null;
    const pictures = picturesFor(root.word);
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
