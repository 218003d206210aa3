/**
 * A combination of reads and writes that proves a violation. Names follow Bouajjani, Enea, Guerraoui & Hamza (POPL
 * 2017) where the paper has one.
 */
export interface Pattern {
  readonly name:
    | "ThinAirRead"
    | "CyclicCO"
    | "WriteCOInitRead"
    | "WriteCORead"
    | "CyclicCF"
    | "WriteHBInitRead"
    | "CyclicHB"
    | "read-your-writes"
    | "monotonic-reads";
  /** The indexes of all reads and writes involved, including the writes that those reads read from. */
  readonly accesses: readonly number[];
  /** The invalid read, if the pattern has one. */
  readonly read?: number;
  /** The write that makes the read invalid. */
  readonly newer?: number;
  /** If the violation is specific to one process, that process. No order of the writes explains its reads. */
  readonly process?: string;
}

/**
 * For each read, the index of the write that it read from, or `INITIAL` or `NOBODY`. The entries for writes are unused.
 */
export type Sources = readonly number[];
