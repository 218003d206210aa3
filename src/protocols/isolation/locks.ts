/**
 * Works out the locks that the doctors' steps would need under two-phase locking. This database has no locks, so the
 * result is meaningful only until a blocked doctor takes another step.
 */
import type { NodeId } from "#sdk";
import type { Values } from "./store.ts";

/** The locks on the row that says whether a doctor is on call. Only that doctor writes it. */
export interface RowLocks {
  readonly id: NodeId;
  /** The doctors who share a read lock. */
  readonly readers: readonly NodeId[];
  /** The doctor whose read lock blocks a write of this row. */
  readonly waitsFor: NodeId | null;
}

interface Transaction {
  readonly id: NodeId;
  readonly reads: readonly Values[];
  readonly write: Values | null;
}

export function locksOf(doctors: readonly Transaction[]): readonly RowLocks[] {
  return doctors.map(({ id, write }) => {
    const readers = doctors
      .filter(({ reads }) => reads.some((rows) => id in rows))
      .map((doctor) => doctor.id);
    const blocker = readers.find((reader) => reader !== id) ?? null;
    return { id, readers, waitsFor: write && id in write ? blocker : null };
  });
}
