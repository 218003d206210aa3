/**
 * The table that the replicas begin with, and its division into leaves. The small one has the rows a to p, two in a leaf. The large one
 * has nine million numbered rows. Of those, only the changed ones are stored: the others are counted, and a replica records whether it has them.
 */
import { drawAgain, exponential, streamOf, type Seed, type Settings } from "#sdk";
import { rowOf, type Rows } from "./rows.ts";

export const LARGE = 9_000_000;
/** The share of the large table's rows whose last write n2 has missed. */
export const MISSED = 0.001;

export interface Shape {
  readonly large: boolean;
  readonly perLeaf: number;
  /** The level of the leaves; the root has 0. */
  readonly depth: number;
}

export function shapeOf({ parameters }: Pick<Settings, "parameters">): Shape {
  if (parameters["table"] === "small") return { large: false, perLeaf: 2, depth: 3 };
  const perLeaf = Number(parameters["table"]);
  return { large: true, perLeaf, depth: 32 - Math.clz32(Math.ceil(LARGE / perLeaf) - 1) };
}

/** Returns how many rows of the large table belong under a node of the tree. The leaves at the far right are empty. */
export function rowsUnder({ perLeaf, depth }: Shape, level: number, index: number): number {
  const width = perLeaf * (1 << (depth - level));
  return Math.max(0, Math.min(width, LARGE - index * width));
}

/** No script can name a row of the large table. */
export const isNumbered = (key: string) => key.startsWith("#");

/** Numbered rows lie in the order of their numbers, the letters in pairs. */
export const leafOf = (key: string, { perLeaf }: Shape) =>
  isNumbered(key) ? Math.floor(Number(key.slice(1)) / perLeaf) : LETTERS.indexOf(key) >> 1;

export const LETTERS = "a b c d e f g h i j k l m n o p".split(" ");
const CITIES = "Bern Bonn Cork Doha Graz Rome Kiel Kobe Linz Lyon Nice Pisa Lima Riga Suva York";

export const SMALL: Rows = Object.fromEntries(
  CITIES.split(" ").map((city, i) => [LETTERS[i]!, rowOf(city, 0)]),
);

/** The missed rows: each row by its own chance, drawn as the gaps between them, or as many in one range. */
export function missedRows(together: boolean, seed: Seed): Rows {
  const random = streamOf(seed, "missed rows");
  const gap = (n: number) => (together ? 1 : exponential(drawAgain(random, n)) / MISSED);
  const [rows, changed] = [{} as Record<string, Rows[string]>, rowOf("new", 0)];
  const end = together ? LARGE * MISSED : LARGE;
  for (let n = 1, at = gap(0) - Number(together); at < end; at += gap(n++))
    rows[`#${Math.floor(at)}`] = changed;
  return rows;
}
