/** Rows with timestamps and checksums, and which of two versions wins. */
import { fingerprint, ruleOn, SECOND, type Micros, type Settings } from "#sdk";

export const CHECKSUM = "checksum";
export const GRACE_PERIOD = "grace-period";

/** How long a tombstone is kept. A second stands for a day of Cassandra's default. */
export const GRACE = 10 * SECOND;

/** The rows that the workload uses and the stage always shows. */
export const keys = ["f", "m"];

export interface Row {
  /** Null: a tombstone. */
  readonly value: string | null;
  /** The wall clock of the replica that accepted the write. */
  readonly at: Micros;
  readonly checksum: number;
}
export type Rows = Readonly<Record<string, Row>>;

const checksumOf = (value: string | null) => (value === null ? 0 : fingerprint(value));
export const rowOf = (value: string | null, at: Micros): Row => ({
  value,
  at,
  checksum: checksumOf(value),
});
export const isIntact = ({ value, checksum }: Row) => checksumOf(value) === checksum;

/** One bit of the last letter flips. */
export function damage(row: Row): Row {
  const text = row.value!;
  const last = String.fromCharCode(text.charCodeAt(text.length - 1) ^ 2);
  return { ...row, value: text.slice(0, -1) + last };
}

/**
 * Whether `row` replaces `own`: by timestamp, then by checksum. Any other tie must be broken alike everywhere; as in Cassandra,
 * a tombstone wins, and else the greater value.
 */
export function wins(settings: Settings, row: Row, own: Row | undefined): boolean {
  if (!own) return true;
  if (row.at !== own.at) return row.at > own.at;
  if (ruleOn(settings, CHECKSUM) && isIntact(row) !== isIntact(own)) return isIntact(row);
  return own.value !== null && (row.value === null || row.value > own.value);
}

/** The rows of `some` that replace those of `others`. */
export const winners = (settings: Settings, some: Rows, others: Rows): Rows =>
  rowsWhere(some, (key, row) => wins(settings, row, others[key]));

export const rowsWhere = (rows: Rows, wanted: (key: string, row: Row) => boolean): Rows =>
  Object.fromEntries(Object.entries(rows).filter(([key, row]) => wanted(key, row)));
