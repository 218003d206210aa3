/**
 * A program's `Math.random`, which is Chris Doty-Humphrey's sfc32. There is one stream per boot, because seeding each step
 * separately would give two messages that arrive at the same instant the same UUID. Its state is four words in the
 * instance's memory, so that snapshots include it.
 */
import type { Memory } from "./memory.ts";

export function seedStream(memory: Memory, seed: number): void {
  for (const [i, word] of [seed, 0x9e3779b9, 0x243f6a88, 1].entries())
    memory.data.setInt32(memory.random + 4 * i, word, true);
  for (let i = 0; i < 16; i++) nextWord(memory);
}

/** Returns a number from 0 up to 1, with 53 random bits. */
export function nextRandom(memory: Memory): number {
  return (nextWord(memory) * 0x20_0000 + (nextWord(memory) >>> 11)) / 0x20_0000_0000_0000;
}

function nextWord({ data, random }: Memory): number {
  const a = data.getInt32(random, true);
  const b = data.getInt32(random + 4, true);
  const c = data.getInt32(random + 8, true);
  const counter = data.getInt32(random + 12, true);
  const word = (a + b + counter) | 0;
  data.setInt32(random, b ^ (b >>> 9), true);
  data.setInt32(random + 4, c + (c << 3), true);
  data.setInt32(random + 8, ((c << 21) | (c >>> 11)) + word, true);
  data.setInt32(random + 12, counter + 1, true);
  return word >>> 0;
}
