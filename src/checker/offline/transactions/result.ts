import type { Consistency } from "../../verdict.ts";
import type { Dependency } from "./dependencies.ts";

/** The isolation levels from weakest to strongest. Each level implies the ones before it. */
export const LEVELS = [
  "read-uncommitted",
  "read-committed",
  "snapshot-isolation",
  "serializable",
  "strict-serializable",
] as const satisfies readonly Consistency[];

export type Level = (typeof LEVELS)[number];

/** An anomaly, named as in the literature, and its evidence. */
export interface AnomalyProof {
  readonly anomaly: string;
  /** The weakest level that forbids it. */
  readonly level: Level;
  /** The IDs of the operations involved. */
  readonly ids: readonly number[];
  /** The dependency cycle, if the anomaly is a cycle. */
  readonly cycle?: readonly Dependency[];
  /** If there is no cycle, a description at each explanation level, without a final period. */
  readonly eli5?: string;
  readonly expert?: string;
}
