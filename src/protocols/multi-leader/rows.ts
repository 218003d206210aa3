/** A leader's table, and the ways in which two copies of a row become one. */
import {
  compareTags,
  fingerprint,
  formatValue,
  keepBoth,
  ruleOn,
  type Micros,
  type Settings,
  type Version,
} from "#sdk";

export const VECTORS = "version-vectors";

/** A write: its tag counts its leader's writes, `at` is that leader's wall clock. The vector always travels, for the judge. */
export interface Write extends Version {
  readonly at: Micros;
}

/** One write, or several siblings. */
export type Row = readonly Write[];
export type Rows = Readonly<Record<string, Row>>;

/** The clients' rows first, then those of the load in pages, so that a write copies only one page. */
export type Table = readonly Rows[];

const PAGES = 32;
export const EMPTY: Table = Array.from({ length: 1 + PAGES }, () => ({}));

/** A row of the load. No script can name it. */
export const loadKey = (row: number) => `#${row}`;
const pageOf = (key: string) => (key.startsWith("#") ? 1 + ((fingerprint(key) >>> 0) % PAGES) : 0);

export const rowAt = (table: Table, key: string): Row => table[pageOf(key)]![key] ?? [];

export function withRow(table: Table, key: string, row: Row): Table {
  const page = pageOf(key);
  return table.with(page, { ...table[page], [key]: row });
}

export const byTimestamp = ({ parameters }: Pick<Settings, "parameters">) =>
  parameters["resolution"] === "lww";

/** What a leader keeps of its own copy of a row and one that arrives. */
export function reconcile(settings: Settings, own: Row, arriving: Row): Row {
  if (byTimestamp(settings))
    return [...own, ...arriving]
      .toSorted((a, b) => b.at - a.at || compareTags(b.tag, a.tag))
      .slice(0, 1);
  if (!ruleOn(settings, VECTORS)) return arriving;
  const kept = keepBoth(own, arriving) as Row;
  // A wiped leader uses its numbers again, so two writes may each seem to replace the other.
  return kept.length > 0 ? kept : own;
}

/** Those of `all` that are not in `kept`. */
export const dropped = (all: Row, kept: Row): Row =>
  all.filter((write) => !kept.some(({ tag }) => compareTags(tag, write.tag) === 0));

/** What a read returns. The merge function takes values for sets, written `milk+tea`, and gives their union. */
export function valueOf({ parameters }: Pick<Settings, "parameters">, row: Row): unknown {
  if (row.length < 2) return row[0]?.value ?? null;
  const values = row.map(({ value }) => formatValue(value)).toSorted();
  if (parameters["resolution"] !== "merge") return values.join(" or ");
  return [...new Set(values.flatMap((value) => value.split("+")))].toSorted().join("+");
}
