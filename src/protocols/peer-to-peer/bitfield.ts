/** The chunks that a node has, numbered from 1. For example, `0110` means chunks 2 and 3 of four. */
export type Bitfield = string;

const ONE = "1".charCodeAt(0);

export const none = (chunks: number): Bitfield => "0".repeat(chunks);
export const every = (chunks: number): Bitfield => "1".repeat(chunks);

/** Returns whether the chunk is present. The length check avoids reading past the end, which is slow. */
export const has = (bits: Bitfield, chunk: number): boolean =>
  chunk <= bits.length && bits.charCodeAt(chunk - 1) === ONE;

export const withChunk = (bits: Bitfield, chunk: number): Bitfield =>
  `${bits.slice(0, chunk - 1)}1${bits.slice(chunk)}`;

export const isWhole = (bits: Bitfield): boolean => !bits.includes("0");

export function countOf(bits: Bitfield): number {
  let count = 0;
  for (let chunk = 1; chunk <= bits.length; chunk++) if (has(bits, chunk)) count++;
  return count;
}

/** Lists the chunks that are in `bits` but not in `but`, in ascending order. */
export function chunksIn(bits: Bitfield, but: Bitfield = ""): number[] {
  const chunks: number[] = [];
  for (let chunk = 1; chunk <= bits.length; chunk++)
    if (has(bits, chunk) && !has(but, chunk)) chunks.push(chunk);
  return chunks;
}

/** Returns whether `bits` has a chunk that `than` lacks. */
export function hasMore(bits: Bitfield, than: Bitfield = ""): boolean {
  for (let chunk = 1; chunk <= bits.length; chunk++)
    if (has(bits, chunk) && !has(than, chunk)) return true;
  return false;
}
