import { mix } from "../sim/random.ts";

/** One step that a system can take from a state. */
export interface Successor<S, L> {
  /** A description of the step, used when the path to a violation is reported. */
  readonly label: L;
  readonly state: S;
}

/**
 * A model for exhaustive exploration, defined by its initial states and each state's successors. States are immutable.
 */
export interface TransitionSystem<S, L = string> {
  initial(): Iterable<S>;
  successors(state: S): Iterable<Successor<S, L>>;
  /** Returns an integer below 2^53. States with equal fingerprints are treated as the same. See {@link fingerprint53}. */
  fingerprint(state: S): number;
  /**
   * Maps symmetric states, such as those that differ only in node names, to one standard state. The result is used only
   * for hashing, and exploration continues from the original state.
   */
  canonical?(state: S): S;
  /** Returns a description of the invariant that this state violates, or null if there is none. */
  violation?(state: S): string | null;
}

const LOW = 0x20_0000;

/** Hashes a string to 53 bits. Among a million states, the probability of any collision is about 1 in 18,000. */
export function fingerprint53(text: string): number {
  let a = 0x811c9dc5;
  let b = 0x1b873593;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    a = Math.imul(a ^ unit, 0x01000193);
    b = Math.imul(b ^ unit, 0x85ebca6b) ^ (b >>> 13);
  }
  return joined53(a, b);
}

/** Combines two 32-bit hashes into one 53-bit integer. */
export function joined53(a: number, b: number): number {
  return (mix(a ^ mix(b)) >>> 0) * LOW + (mix(b) >>> 11);
}
