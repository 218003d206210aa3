/** What the page calls a design's components and nodes, in place of their names in scripts. */
import { createRename, type Rename } from "../../sim/text/rename.ts";
import {
  componentNamed,
  componentOfNode,
  labelOf,
  nodesOf,
  type Component,
  type Design,
} from "./design.ts";
import type { Kind } from "./kinds.ts";

/** The nodes that have no body on the canvas, by the ends of their IDs. */
const HELPERS = new Map([
  ["operator", "operator"],
  ["scaler", "autoscaler"],
]);

/** The nouns that differ from the kind's ID. */
const NOUNS: Partial<Record<Kind, string>> = {
  users: "group",
  cdn: "CDN",
  external: "service",
  sql: "database",
  quorum: "store",
  raft: "store",
};

/** Returns a node's display name, such as `API 2`. The only node of a component has no number. */
export function nodeLabel(component: Component, id: string, label = labelOf(component)): string {
  return nodesOf(component).length > 1 ? `${label} ${id.slice(id.indexOf(".") + 1)}` : label;
}

/** Returns the display name of a component or any of its nodes. A removed one keeps its ID. */
export function nodeName(design: Design, id: string): string {
  const component = componentNamed(design, componentOfNode(id));
  if (!component) return id;
  if (id === component.name) return labelOf(component);
  if (nodesOf(component).includes(id)) return nodeLabel(component, id);
  const helper = HELPERS.get(id.slice(component.name.length + 1));
  return helper ? `${labelOf(component)} ${helper}` : id;
}

/**
 * Returns a singular phrase for a component in a sentence. It's the label, unless that looks plural: “Orders” becomes
 * “the Orders database.” Pass the finished text through `sentenceCase`.
 */
export function phraseFor(component: Component): string {
  const label = labelOf(component);
  const noun = NOUNS[component.kind] ?? component.kind;
  return /[a-z][^\Wsui]s$|[A-Z]{2}s$/.test(label) ? `the ${label} ${noun}` : label;
}

/** Like `phraseFor`, but for a node's ID or a component's name. */
export function phraseForNode(design: Design, id: string): string {
  const component = componentNamed(design, componentOfNode(id));
  const name = nodeName(design, id);
  return component && name === labelOf(component) ? phraseFor(component) : name;
}

/** Capitalizes a phrase from `phraseFor` wherever it starts a sentence. */
export function sentenceCase(text: string): string {
  return text.replaceAll(/(?<=^|[.?!]”? )the /g, "The ");
}

/**
 * Creates a function that puts display names in place of the IDs in a text.
 *
 * @param text - In `prose`, an ID without a dot, such as `users`, is left alone, because it could be an ordinary word.
 *   The simulator's `generated` text uses IDs throughout.
 */
export function renameFor(design: Design, text: "prose" | "generated"): Rename {
  const ids = design.components.flatMap((component) => [
    component.name,
    ...nodesOf(component),
    ...[...HELPERS.keys()].map((helper) => `${component.name}.${helper}`),
  ]);
  const replaced = text === "prose" ? ids.filter((id) => id.includes(".")) : ids;
  return createRename(new Map(replaced.map((id) => [id, nodeName(design, id)])));
}
