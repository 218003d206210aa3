import { Mutable } from "#sdk";

const CHUNK = 128;

/**
 * A first-in, first-out queue of immutable items. Full chunks never change, so checkpoints share them, and copying a
 * long queue is cheap.
 */
export class Fifo<T> extends Mutable {
  /** Each chunk is wrapped in a plain object, which tells the copier to share it. */
  private readonly chunks: { readonly items: readonly T[] }[] = [];
  private tail: T[] = [];
  /** How many items of the first chunk, or of `tail` if there are no chunks, have been removed. */
  private head = 0;

  get length(): number {
    return this.chunks.length * CHUNK + this.tail.length - this.head;
  }

  push(item: T): void {
    if (this.tail.push(item) < CHUNK) return;
    this.chunks.push({ items: this.tail });
    this.tail = [];
  }

  /** Returns the item at this distance from the front, or undefined if the queue isn't that long. */
  at(index: number): T | undefined {
    const position = this.head + index;
    const chunk = Math.floor(position / CHUNK);
    if (chunk < this.chunks.length) return this.chunks[chunk]!.items[position % CHUNK];
    return this.tail[position - this.chunks.length * CHUNK];
  }

  /** Removes and returns the first item, or returns undefined if the queue is empty. */
  shift(): T | undefined {
    if (this.length === 0) return undefined;
    const item = this.at(0);
    if (++this.head === CHUNK) {
      this.chunks.shift();
      this.head = 0;
    }
    return item;
  }
}
