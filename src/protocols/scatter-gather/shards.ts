/** A search index that is partitioned by document. Shards are numbered from 1, and there is one per leaf. */
import { between, drawAgain, fingerprint, type NodeId } from "#sdk";

/** A page, with a score from 10 to 99 for how well it matches a word. */
export interface Hit {
  readonly shard: number;
  readonly page: number;
  readonly score: number;
}

/** The page numbers in each shard. */
const PAGES = [1, 2, 3, 4, 5];
/** The number of hits that a search returns. */
const TOP = 3;

export const shardsUpTo = (count: number): number[] =>
  Array.from({ length: count }, (_, i) => i + 1);

/** Returns the leaf that the root queries first for a shard. */
export const firstReplica = (shard: number): NodeId => `s${shard}`;

/** Returns the leaf that has the shard's other copy, which is the next one. */
export const secondReplica = (shard: number, servers: number): NodeId =>
  firstReplica((shard % servers) + 1);

/** Returns the two shards that a leaf stores, starting with the one for which it is the first replica. */
export function shardsOn(leaf: NodeId, servers: number): number[] {
  const own = Number(leaf.slice(1));
  return [own, own === 1 ? servers : own - 1];
}

/** Returns the best hits. Ties are broken by shard and page, so the order of arrival doesn't matter. */
export const best = (hits: readonly Hit[]): Hit[] =>
  hits.toSorted((a, b) => b.score - a.score || a.shard - b.shard || a.page - b.page).slice(0, TOP);

/** Formats the hits' scores, as in `98 91 90`. */
export const scoresOf = (hits: readonly Hit[]): string => hits.map(({ score }) => score).join(" ");

/** Returns all of a shard's pages with their scores. A hash of the word and page stands in for a ranking function. */
export function scored(shard: number, word: string): Hit[] {
  const hash = drawAgain(fingerprint(word), shard);
  return PAGES.map((page) => ({ shard, page, score: between(drawAgain(hash, page), 10, 99) }));
}

/** Returns the scores that a correct search of these shards finds. */
export const bestScores = (shards: readonly number[], word: string): string =>
  scoresOf(best(shards.flatMap((shard) => scored(shard, word))));
