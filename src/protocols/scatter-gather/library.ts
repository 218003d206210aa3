/** Collects the facts for the picture of the library: the leaves, the root's wait for each shard, and the results. */
import { contextOf, maxLatency, ruleOn, type Illustration, type Micros, type NodeId } from "#sdk";
import { picturesFor, timeline } from "./figure.ts";
import { LEAF, type Leaf } from "./leaf.ts";
import { ROOT } from "./root.ts";
import { DEADLINE, timeTo } from "./settings.ts";
import { shardsUpTo } from "./shards.ts";

export interface Shelf {
  readonly id: NodeId;
  /** Its own shard, and then the one that it has a spare copy of. */
  readonly shards: readonly number[];
  readonly isSlow: boolean;
  /** The longest time that a query and its response spend on the network. */
  readonly roundTrip: Micros;
}

/** The root's wait for one shard. */
export interface Wait {
  readonly shard: number;
  /** When the first response arrived, and when the first replica's did, even if that was too late. */
  readonly answered: Micros | null;
  readonly original: Micros | null;
  readonly isCountedTwice: boolean;
  /** The scores in the first response. */
  readonly scores: readonly number[];
}

export interface Library {
  readonly leaves: readonly Shelf[];
  readonly waits: readonly Wait[];
  /** When the client asked, and when the root scattered, hedged, and replied. Each is null until then. */
  readonly asked: Micros | null;
  readonly began: Micros | null;
  readonly hedged: Micros | null;
  readonly ended: Micros | null;
  /** How long the client waited, once it has stopped waiting. */
  readonly waited: Micros | null;
  /** How long the root waits before it hedges, if it does. */
  readonly hedgeDelay: Micros;
  /** How long the root waits at most, or null if it has no deadline. */
  readonly deadline: Micros | null;
  /** Whether the client got a response. */
  readonly isAnswered: boolean;
  /** The hits in the root's reply, and the number of shards that it claims they cover. */
  readonly hits: readonly {
    readonly shard: number;
    readonly score: number;
    readonly emblem: string;
  }[];
  readonly searched: number;
  /** Whether an exercise asks for a response within a second, with only one hedge. */
  readonly hasBudget?: boolean;
  /** Whether the picture leaves out the spare copies and shows how the root merges the hits. */
  readonly isBasic?: boolean;
  /** Whether the picture leaves out the timing and shows only which responses the root counts. */
  readonly isCounting?: boolean;
}

/** Picks each hit's picture. Only two copies of the same hit look alike, unless the pictures run out. */
function emblemsOf(
  hits: readonly { readonly shard: number; readonly score: number }[],
  pictures: readonly string[],
): string[] {
  const chosen: string[] = [];
  for (const { shard, score } of hits) {
    const twin = chosen[hits.findIndex((hit) => hit.shard === shard && hit.score === score)];
    const usual = pictures[score % pictures.length]!;
    chosen.push(twin ?? [usual, ...pictures].find((one) => !chosen.includes(one)) ?? usual);
  }
  return chosen;
}

export const library: typeof timeline = {
  ...timeline,
  id: "library",
  figure(search, world): Illustration<Library> {
    const { asked, began, hedged, ended, waited, isAnswered, responses, originals } = search;
    const { hits = [], searched = 0, word = "" } = search.reply ?? {};
    const emblems = emblemsOf(hits, picturesFor(word));
    const leaves = world.nodes.filter(({ spec }) => spec.kind === LEAF);
    const root = world.node(ROOT).index;
    const delayOf = (from: number, to: number) =>
      maxLatency(world.network.link(from, to)!.conditions.latency);
    return {
      type: "illustration",
      name: "scatter-gather/library",
      title: world.settings.parameters["workload"] === "off" ? "One search" : "The latest search",
      facts: {
        leaves: leaves.map((node, i) => ({
          id: node.spec.id,
          shards: [i + 1, i || leaves.length],
          isSlow: (contextOf<Leaf>(node)?.pending ?? 0) > 0,
          roundTrip: delayOf(root, node.index) + delayOf(node.index, root),
        })),
        waits: shardsUpTo(search.shards).map((shard) => ({
          shard,
          answered: responses[shard]?.at ?? null,
          original: originals[shard] ?? null,
          isCountedTwice: responses[shard]?.countedTwice ?? false,
          scores: responses[shard]?.hits.map(({ score }) => score) ?? [],
        })),
        asked,
        began,
        hedged,
        ended,
        waited,
        isAnswered,
        hedgeDelay: timeTo("hedge", world.settings),
        deadline: ruleOn(world.settings, DEADLINE) ? timeTo("deadline", world.settings) : null,
        hits: hits.map(({ shard, score }, i) => ({ shard, score, emblem: emblems[i]! })),
        searched,
      },
    };
  },
};

const variantOf = (id: string, extras: Partial<Library>): typeof library => ({
  ...library,
  id,
  figure(search, world) {
    const picture = library.figure!(search, world) as Illustration<Library>;
    return { ...picture, facts: { ...picture.facts, ...extras } };
  },
});

export const basicLibrary = variantOf("basic-library", { isBasic: true });
export const countingLibrary = variantOf("counting-library", { isCounting: true });
export const libraryOnBudget = variantOf("library-on-budget", { hasBudget: true });
