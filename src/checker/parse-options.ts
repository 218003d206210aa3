/** What a file does not say about itself, and its reader can choose. */
export interface ParseOptions {
  /** The id of a model. Left out: guessed from the operations. */
  readonly model?: string;
  /** What every key held at first, or a map of keys to that, in EDN or JSON. Left out or empty: nothing. */
  readonly initial?: string;
  /**
   * What `:fail` says of a compare-and-set. `no-effect` (the default, and Jepsen's meaning): it did not happen.
   * `mismatch`: it also found another value than it expected, unless the line names an error. Porcupine reads
   * Jepsen's etcd logs of 2014 that way.
   */
  readonly failedCas?: "no-effect" | "mismatch";
  /** Accepts a history without calls: each operation may have begun as soon as its process was free. */
  readonly withoutCalls?: boolean;
}
