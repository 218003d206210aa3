/** Chooses the nodes' display names for a reading level. */
import { ANIMALS, type Face } from "../../sdk/view/faces.ts";
import { createRename, type Rename } from "../../sim/text/rename.ts";
import { createReword } from "./child-words.ts";
import type { Level } from "./level.ts";
import type { Manifest } from "./manifest.ts";

export { ANIMALS };

export interface Names {
  /** Maps the ID of each named node to its name. */
  readonly byId: ReadonlyMap<string, string>;
  /** Returns a node's name, or its ID if it has none. */
  readonly nameOf: (id: string) => string;
  readonly rename: Rename;
  /** Puts a label on the canvas or on a control into a child's words. At the other levels, it changes nothing. */
  readonly reword: Rename;
  /** Returns a node's face, if it's a person or an animal. Only the child's level has faces. */
  readonly faceOf?: (id: string) => Face | undefined;
}

const FACES: readonly Face[] = ["girl", "boy", ...ANIMALS];

const cache = new WeakMap<Manifest, { child: Names | null; other: Names | null }>();

/** Returns the names at a level, or null if there are none. The same arguments give the same object. */
export function namesAt(manifest: Manifest | null, level: Level): Names | null {
  if (!manifest) return null;
  let known = cache.get(manifest);
  if (!known) {
    const { names, childNames } = manifest;
    const other = names ? createNames(manifest) : null;
    known = {
      other,
      child: childNames ? createNames(manifest, childNames) : other,
    };
    cache.set(manifest, known);
  }
  return level === "five" ? known.child : known.other;
}

function createNames(
  { nodes, keys, names = {}, childFaces = {} }: Manifest,
  childNames?: Manifest["childNames"],
): Names {
  const ids = new Set(nodes.map(({ id }) => id));
  const keySet = new Set(keys);
  const entries = Object.entries({ ...names, ...childNames });
  const byId = new Map(entries.filter(([key]) => ids.has(key)));
  const words = new Map(entries.filter(([key]) => !ids.has(key) && !Object.hasOwn(names, key)));
  const faceOf = (id: string): Face | undefined => {
    const name = byId.get(id) ?? "";
    return (
      FACES.find((face) => childFaces[face]?.includes(name)) ??
      ANIMALS.find((animal) => animal === name.toLowerCase())
    );
  };
  return {
    ...(childNames && { faceOf }),
    byId,
    nameOf: (id) => byId.get(id) ?? id,
    rename: createRename(
      new Map([...byId, ...Object.entries(names).filter(([key]) => keySet.has(key))]),
    ),
    reword: childNames ? createReword(words) : (text) => text,
  };
}
