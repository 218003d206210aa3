import { between, drawAgain, type NodeId, type RandomValue } from "#sdk";

/** The most random draws per requested peer. It bounds the search for distinct peers. */
const TRIES = 8;

/**
 * A member's peers. All members share one list of IDs that never changes, so it's private, which hides it from state
 * fingerprints and the inspector.
 */
export class Peers {
  readonly #self: NodeId;
  readonly #names: readonly NodeId[];

  /** @param names - The IDs of all members, including `self`. */
  constructor(self: NodeId, names: readonly NodeId[]) {
    this.#self = self;
    this.#names = names;
  }

  /** Returns a peer, chosen uniformly at random. */
  draw(random: RandomValue): NodeId {
    const last = this.#names.length - 1;
    const name = this.#names[between(random, 0, last - 1)]!;
    // The last ID takes the place of the member's own.
    return name === this.#self ? this.#names[last]! : name;
  }

  /** Returns up to `count` distinct random peers. */
  drawSome(random: RandomValue, count: number): readonly NodeId[] {
    const drawn: NodeId[] = [];
    const wanted = Math.min(count, this.#names.length - 1);
    for (let i = 0; drawn.length < wanted && i < TRIES * wanted; i++) {
      const name = this.draw(drawAgain(random, i));
      if (!drawn.includes(name)) drawn.push(name);
    }
    return drawn;
  }
}
