/**
 * An instance's memory, as the host sees it. The limit on the call stack leaves the far end of the C stack unused, so the
 * host keeps its own bytes there, which saves allocating them in every step.
 */
import type { Exports } from "./exports.ts";
import { restoreSnapshot, takeSnapshot, type Snapshot } from "./snapshot.ts";

/** The size of the C stack that `quickjs-wasi` was linked with, in bytes. */
const C_STACK = 1 << 20;
/** The sizes of the host's areas, in bytes. */
const RANDOM_BYTES = 16;
export const CACHE_BYTES = 4_096;
const VALUE_BYTES = 32;
const TEXT_BYTES = 256 << 10;

const encoder = new TextEncoder();
const decoder = new TextDecoder();

export class Memory {
  /** The address of the random generator's state. Snapshots keep this area and the next one. */
  readonly random: number;
  /** The address of the JSON reader's caches. */
  readonly caches: number;
  /** The address of the spare bytes for the arguments and results of QuickJS's functions. */
  readonly values: number;
  /** The start and the end of the spare bytes for a text. */
  readonly text: number;
  readonly textEnd: number;
  readonly #stackTop: number;
  #bytes!: Uint8Array;
  #words!: Int32Array;
  #data!: DataView;
  #text!: Uint8Array;

  constructor(private readonly wasm: Exports) {
    this.#stackTop = wasm.__stack_pointer.value;
    this.random = this.#stackTop - C_STACK + 64;
    this.caches = this.random + RANDOM_BYTES;
    this.values = this.caches + CACHE_BYTES;
    this.text = this.values + VALUE_BYTES;
    this.textEnd = this.text + TEXT_BYTES;
    this.#createViews();
  }

  /** The whole memory. Any call that allocates can grow the memory, which detaches this view and the next two. */
  get bytes(): Uint8Array {
    if (this.#bytes.length === 0) this.#createViews();
    return this.#bytes;
  }

  get words(): Int32Array {
    if (this.#bytes.length === 0) this.#createViews();
    return this.#words;
  }

  get data(): DataView {
    if (this.#bytes.length === 0) this.#createViews();
    return this.#data;
  }

  #createViews(): void {
    const { buffer } = this.wasm.memory;
    this.#bytes = new Uint8Array(buffer);
    this.#words = new Int32Array(buffer);
    this.#data = new DataView(buffer);
    this.#text = this.#bytes.subarray(this.text, this.textEnd);
  }

  /** Returns whether a text is sure to fit in the spare bytes. */
  fits(text: string): boolean {
    return 3 * text.length <= TEXT_BYTES;
  }

  /** Writes a text that {@link fits} to the spare bytes as UTF-8, and returns its length in bytes. */
  writeText(text: string): number {
    if (this.#bytes.length === 0) this.#createViews();
    return encoder.encodeInto(text, this.#text).written;
  }

  /** Copies a text to the heap as a C string, which the caller must free. */
  allocateText(text: string): { readonly address: number; readonly length: number } {
    const size = 3 * text.length + 1;
    const address = this.wasm.wasm_malloc(size);
    const bytes = this.bytes.subarray(address, address + size);
    const { written } = encoder.encodeInto(text, bytes);
    bytes[written] = 0;
    return { address, length: written };
  }

  readText(address: number, length: number): string {
    return decoder.decode(this.bytes.subarray(address, address + length));
  }

  snapshot(previous: Snapshot | null): Snapshot {
    return takeSnapshot(this.wasm.memory, previous, { from: this.values, to: this.#stackTop });
  }

  /** Overwrites the memory, which can't be larger than the snapshot. */
  restore(snapshot: Snapshot): void {
    // A trap leaves the stack pointer wherever it was.
    this.wasm.__stack_pointer.value = this.#stackTop;
    restoreSnapshot(this.wasm.memory, snapshot);
  }
}
