/** Lets scripts refer to nodes by their display names. */
import type { NodeId } from "./behavior.ts";

/** The display names that a scenario may give its nodes, for each reading level. */
export interface DisplayNames {
  readonly names?: Readonly<Record<NodeId, string>>;
  readonly childNames?: Readonly<Record<string, string>>;
}

/** A node's display name as it's typed in a script, without spaces or punctuation: `Web1` for “Web 1.” */
export interface TypedName {
  readonly id: NodeId;
  readonly word: string;
}

/** Returns the names of these nodes at every reading level. */
export function typedNamesOf(
  ids: readonly NodeId[],
  { names = {}, childNames = {} }: DisplayNames,
): TypedName[] {
  return [...Object.entries(names), ...Object.entries(childNames)]
    .filter(([id]) => ids.includes(id))
    .map(([id, name]) => ({ id, word: name.replaceAll(/[^\p{L}\p{N}]/gu, "") }));
}

/** Returns one sentence for each name that could also mean another node, because it matches that node's name or ID. */
export function nameCollisions(ids: readonly NodeId[], names: DisplayNames): string[] {
  const owners = new Map(ids.map((id) => [id.toLowerCase(), id]));
  return typedNamesOf(ids, names).flatMap(({ id, word }) => {
    const owner = owners.get(word.toLowerCase()) ?? id;
    owners.set(word.toLowerCase(), owner);
    return owner === id ? [] : [`“${word}” names ${id}, but it also means ${owner}`];
  });
}
