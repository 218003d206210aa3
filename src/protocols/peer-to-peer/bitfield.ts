/** Which chunks of the file somebody has: `0110` stands for the second and the third of four. Chunks are numbered from 1. */
export type Bitfield = string;

const ONE = "1".charCodeAt(0);

export const none = (chunks: number): Bitfield => "0".repeat(chunks);
export const every = (chunks: number): Bitfield => "1".repeat(chunks);

/** The empty text has nothing. Reading beyond its end would say so too, but slows every call down. */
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

/** The chunks that are in `bits` and not in `but`, the lowest first. */
export function chunksIn(bits: Bitfield, but: Bitfield = ""): number[] {
  const chunks: number[] = [];
  for (let chunk = 1; chunk <= bits.length; chunk++)
    if (has(bits, chunk) && !has(but, chunk)) chunks.push(chunk);
  return chunks;
}

/** Whether there is such a chunk. */
export function hasMore(bits: Bitfield, than: Bitfield = ""): boolean {
  for (let chunk = 1; chunk <= bits.length; chunk++)
    if (has(bits, chunk) && !has(than, chunk)) return true;
  return false;
}
