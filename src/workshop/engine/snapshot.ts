/** Copies of a WebAssembly memory that share their unchanged pages. */

/** The size of a page, in 32-bit words. */
const PAGE_WORDS = 1_024;
const PAGE_BYTES = 4 * PAGE_WORDS;
const WASM_PAGE_BYTES = 65_536;
const EMPTY_PAGE = new Int32Array(PAGE_WORDS);

export interface Snapshot {
  /** A null page belongs to the C stack, which holds nothing between two steps. */
  readonly pages: readonly (Int32Array | null)[];
  /** The size of the memory, in bytes. */
  readonly size: number;
  /** The bytes that this snapshot doesn't share with the previous one. */
  readonly ownBytes: number;
}

/** Copies a memory, except for the bytes from `stack.from` up to `stack.to`. */
export function takeSnapshot(
  memory: WebAssembly.Memory,
  previous: Snapshot | null,
  stack: { readonly from: number; readonly to: number },
): Snapshot {
  const words = new Int32Array(memory.buffer);
  const pages: (Int32Array | null)[] = [];
  let ownBytes = 0;
  for (let start = 0; start < words.length; start += PAGE_WORDS) {
    if (4 * start >= stack.from && 4 * start + PAGE_BYTES <= stack.to) {
      pages.push(null);
      continue;
    }
    const old = previous?.pages[pages.length] ?? EMPTY_PAGE;
    const isSame = hasPage(words, start, old);
    if (!isSame) ownBytes += PAGE_BYTES;
    pages.push(isSame ? old : words.slice(start, start + PAGE_WORDS));
  }
  return { pages, size: words.byteLength, ownBytes };
}

function hasPage(words: Int32Array, start: number, page: Int32Array): boolean {
  for (let i = 0, at = start; i < PAGE_WORDS; i += 4, at += 4)
    if (
      (words[at]! ^ page[i]!) |
      (words[at + 1]! ^ page[i + 1]!) |
      (words[at + 2]! ^ page[i + 2]!) |
      (words[at + 3]! ^ page[i + 3]!)
    )
      return false;
  return true;
}

/** Overwrites a memory. It can't be larger than the snapshot, because `malloc` assumes that it owns all of it. */
export function restoreSnapshot(memory: WebAssembly.Memory, { pages, size }: Snapshot): void {
  const missing = size - memory.buffer.byteLength;
  if (missing > 0) memory.grow(missing / WASM_PAGE_BYTES);
  const words = new Int32Array(memory.buffer);
  for (let i = 0; i < pages.length; i++) {
    const page = pages[i];
    if (page) words.set(page, i * PAGE_WORDS);
  }
}
