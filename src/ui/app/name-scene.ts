/** Puts display names into the text that the canvas draws. */
import type { Parts } from "../../worker/messages/frame.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import type { Names } from "../../worker/messages/names.ts";
import type { Scene } from "../canvas/scene.ts";

/** The properties of views that hold text for the reader. The others hold IDs, values, and styles. */
const TEXT = new Set([
  "caption",
  "text",
  "title",
  "label",
  "name",
  "note",
  "lie",
  "claim",
  "annotation",
  "why",
]);
/** The properties that have nothing for the canvas to rename. */
const SKIPPED = new Set(["fields", "timers", "clock"]);

/** Caches the renamed copy of each immutable object, because the canvas redraws whatever changes identity. */
const copies = new WeakMap<Names, WeakMap<object, unknown>>();

type Rows = NonNullable<Parts["rows"]>;

/** Returns whether the value of a view's property `key` is a node's rows. */
function isRows(value: object, key: string): value is Rows {
  return key === "rows" && Array.isArray(value);
}

/**
 * Removes the rows' key if they all have the same one, so that `x = Park` becomes `Park`. Otherwise, it puts the keys
 * into the child's words.
 */
function withChildKeys(rows: Rows, { reword }: Names): Rows {
  if (rows.some(({ key }) => key !== rows[0]!.key))
    return rows.map((row) => (row.key === undefined ? row : { ...row, key: reword(row.key) }));
  return rows.map(({ key: _, ...row }) => row);
}

const childManifests = new WeakMap<Manifest, Manifest>();

/** Gives the nodes the emblems of the child's story. The result is the same object on every call. */
function withChildEmblems(manifest: Manifest): Manifest {
  const known = childManifests.get(manifest) ?? {
    ...manifest,
    nodes: manifest.nodes.map((node) => {
      const emblem = manifest.childNames?.[`emblem ${node.emblem}`];
      return emblem === undefined ? node : { ...node, emblem };
    }),
  };
  childManifests.set(manifest, known);
  return known;
}

/**
 * Returns the scene with names in its status lines, message labels, and other text. In a `quiet` scene, which is the
 * child's, a node that shows only one key shows just the value.
 */
export function nameScene(scene: Scene, names: Names): Scene {
  const known = copies.get(names) ?? new WeakMap<object, unknown>();
  copies.set(names, known);
  const copyOf = (value: object): unknown => {
    if (Array.isArray(value)) return value.map((item) => named(item));
    if (value instanceof Map) return new Map([...value].map(([id, item]) => [id, named(item)]));
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, named(item, key)]));
  };
  const named = <T>(value: T, key = ""): T => {
    if (typeof value === "string") {
      // A role such as `primary` is never a node, even if a node has that ID.
      if (key === "role") return names.reword(value) as T;
      return TEXT.has(key) ? (names.reword(names.rename(value)) as T) : value;
    }
    if (typeof value !== "object" || value === null || SKIPPED.has(key)) return value;
    if (!known.has(value)) {
      const simplify = scene.quiet === true && isRows(value, key);
      known.set(value, copyOf(simplify ? withChildKeys(value, names) : value));
    }
    return known.get(value) as T;
  };
  return {
    ...scene,
    ...(scene.quiet && scene.manifest.childNames && { manifest: withChildEmblems(scene.manifest) }),
    nodes: named(scene.nodes),
    packets: named(scene.packets),
    dropped: named(scene.dropped),
    trails: named(scene.trails),
    outlines: named(scene.outlines),
    arrows: named(scene.arrows),
    hashRing: named(scene.hashRing),
    nameOf: names.nameOf,
    rename: names.rename,
    reword: names.reword,
    faceOf: names.faceOf,
  };
}
