/** A search index that is partitioned by document. Shards are numbered from 1, and there are as many as servers. */
import { between, drawAgain, fingerprint, type NodeId } from "#sdk";

/** A page, and how well it matches a word: 10 to 99. */
export interface Hit {
  readonly shard: number;
  readonly page: number;
  readonly score: number;
}

/** The pages of each shard. */
const PAGES = [1, 2, 3, 4, 5];
/** A search asks for so many hits. */
const TOP = 3;

export const shardsUpTo = (count: number): number[] =>
  Array.from({ length: count }, (_, i) => i + 1);

/** The server that is asked first for a shard. */
export const firstReplica = (shard: number): NodeId => `s${shard}`;

/** The next server has a copy of the shard. */
export const secondReplica = (shard: number, servers: number): NodeId =>
  firstReplica((shard % servers) + 1);

/** The best hits. Ties are broken, so that the order of arrival does not matter. */
export const best = (hits: readonly Hit[]): Hit[] =>
  hits.toSorted((a, b) => b.score - a.score || a.shard - b.shard || a.page - b.page).slice(0, TOP);

/** `98 91 90`. */
export const scoresOf = (hits: readonly Hit[]): string => hits.map(({ score }) => score).join(" ");

/** All pages of a shard with their scores. A hash of word and page takes the place of a ranking function. */
export function scored(shard: number, word: string): Hit[] {
  const hash = drawAgain(fingerprint(word), shard);
  return PAGES.map((page) => ({ shard, page, score: between(drawAgain(hash, page), 10, 99) }));
}
