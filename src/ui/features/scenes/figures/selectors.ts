/** Helpers for the built-in figures. */
import type { SceneView } from "../../../store/slices/scene.ts";
import type { Run } from "../../../store/run.ts";
import type { TraceRow } from "../../../../worker/messages/frame.ts";

/** The part of a run that a figure shows: which nodes, which are highlighted, over what time, and which violations. */
export type FigureView = Pick<SceneView, "places" | "light" | "span" | "flags">;

/** Returns the nodes that appear in the scene. */
export function sceneNodes<N extends { readonly id: string }>(
  { nodes }: { readonly nodes: readonly N[] },
  { places }: Pick<SceneView, "places">,
): readonly N[] {
  if (places === null) return nodes;
  return places.flatMap(({ id }) => nodes.find((node) => node.id === id) ?? []);
}

/** Returns the trace rows up to the playhead. */
export function rowsSoFar({ rows, event }: Run): readonly TraceRow[] {
  return rows.all.filter(({ id }) => id <= event);
}
