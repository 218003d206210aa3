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
  /** The weakest isolation level that forbids this anomaly. */
  readonly level: Level;
  /** The IDs of the operations involved. */
  readonly ids: readonly number[];
  /** The dependency cycle, if the anomaly is a cycle. */
  readonly cycle?: readonly Dependency[];
  /** If the anomaly isn't a cycle, its description for beginners (`eli5`) and for experts, without a final period. */
  readonly eli5?: string;
  readonly expert?: string;
}
