/**
 * A conflict-free replicated data type (Shapiro et al. 2011). Replicas accept updates without coordination and
 * converge once they have all seen the same updates. One definition supports both replication styles.
 *
 * In state-based replication (CvRDT), replicas exchange whole states, and `merge` is the join of a semilattice. In
 * operation-based replication (CmRDT), the source broadcasts the result of `prepare`, and every replica applies it
 * with `effect` exactly once, in causal order. Concurrent operations commute.
 *
 * States and operations are plain data, and equivalent states serialize identically.
 */
export interface ReplicatedType<S, U, O> {
  readonly initial: S;
  /**
   * Turns an update into an operation at the source replica, without changing the state. Returns null if the update's
   * precondition fails.
   * @param by - The replica's unique name.
   */
  prepare(state: S, update: U, by: string): O | null;
  /** Returns the state after applying an operation. It runs at every replica, including the source. */
  effect(state: S, operation: O): S;
  /** Returns the least upper bound of two states, or `a` itself if `b` adds nothing. */
  merge(a: S, b: S): S;
}
