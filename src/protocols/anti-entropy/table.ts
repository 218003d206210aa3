/**
 * The initial table, and how it's divided into leaves. The small table has rows a to p, with two per leaf. The large
 * one has nine million numbered rows. Only its changed rows are stored; for the rest, a replica just records whether
 * it has them.
 */
import { drawAgain, exponential, streamOf, type Seed, type Settings } from "#sdk";
import { rowOf, type Rows } from "./rows.ts";

export const LARGE = 9_000_000;
/** The fraction of the large table's rows whose last write n2 missed. */
export const MISSED = 0.001;

export interface Shape {
  readonly large: boolean;
  readonly perLeaf: number;
  /** The level of the leaves. The root is at level 0. */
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

/** Returns whether a key belongs to the large table. Scripts can't refer to those rows. */
export const isNumbered = (key: string) => key.startsWith("#");

/** Returns the index of a key's leaf. Rows are assigned to leaves in key order. */
export const leafOf = (key: string, { perLeaf }: Shape) =>
  isNumbered(key) ? Math.floor(Number(key.slice(1)) / perLeaf) : LETTERS.indexOf(key) >> 1;

export const LETTERS = "a b c d e f g h i j k l m n o p".split(" ");
const CITIES = "Bern Bonn Cork Doha Graz Rome Kiel Kobe Linz Lyon Nice Pisa Lima Riga Suva York";

export const SMALL: Rows = Object.fromEntries(
  CITIES.split(" ").map((city, i) => [LETTERS[i]!, rowOf(city, 0)]),
);

/** Returns the rows that n2 missed: either one contiguous range, or random rows with exponential gaps between them. */
export function missedRows(together: boolean, seed: Seed): Rows {
  const random = streamOf(seed, "missed rows");
  const gap = (n: number) => (together ? 1 : exponential(drawAgain(random, n)) / MISSED);
  const [rows, changed] = [{} as Record<string, Rows[string]>, rowOf("new", 0)];
  const end = together ? LARGE * MISSED : LARGE;
  for (let n = 1, at = gap(0) - Number(together); at < end; at += gap(n++))
    rows[`#${Math.floor(at)}`] = changed;
  return rows;
}
