/** Reduces a run to the nodes that a lesson's scene uses, at the positions that the scene specifies. */
import type { Scene } from "../canvas/scene.ts";
import type { Cast, SceneView } from "../store/slices/scene.ts";
import type { Run } from "../store/run.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import { PHONE } from "../components/use-media.ts";

type FilteredScene = Pick<Scene, "manifest" | "nodes" | "network">;

/**
 * Filters a run down to the nodes and links that a lesson's scene shows. The result is cached until the inputs change.
 */
export class SceneFilter {
  #ways: SceneView["ways"] | null = null;
  #places: SceneView["places"] = null;
  #from: { readonly manifest: Manifest; readonly run: Pick<Run, "nodes" | "network"> } | null =
    null;
  #filtered: FilteredScene | null = null;

  of(view: Cast, manifest: Manifest, { nodes, network }: Run): FilteredScene {
    const { ways } = view;
    const places = placesOf(view);
    const before = this.#from;
    const same = this.#ways === ways && this.#places === places && before?.manifest === manifest;
    if (same && before.run.nodes === nodes && before.run.network === network)
      return this.#filtered!;
    const old = same ? this.#filtered : null;
    this.#ways = ways;
    this.#places = places;
    this.#from = { manifest, run: { nodes, network } };
    const shown = new Set((places ?? manifest.nodes).map(({ id }) => id));
    return (this.#filtered = {
      manifest: old?.manifest ?? stagedManifest(manifest, view),
      nodes: new Map([...nodes].filter(([id]) => shown.has(id))),
      // Hide link conditions such as latency. A scene sets them only to control its timing, so showing them would be a
      // distraction.
      network:
        old && before?.run.network === network ? old.network : { ...network, conditions: [] },
    });
  }
}

function placesOf({ places, phonePlaces }: Cast): SceneView["places"] {
  return phonePlaces && window.matchMedia(PHONE).matches ? phonePlaces : places;
}

const lastStaged = new WeakMap<Manifest, Pick<Cast, "ways" | "places"> & { staged: Manifest }>();

/**
 * Returns the manifest with only the scene's nodes and links, at the scene's positions for this screen. The result is
 * the same object until the scene changes, so that its layouts can be reused.
 */
export function stagedManifest(manifest: Manifest, view: Cast): Manifest {
  const { ways, phonePlaces } = view;
  const places = placesOf(view);
  if (places === null) return manifest;
  const last = lastStaged.get(manifest);
  if (last?.ways === ways && last.places === places) return last.staged;
  const users = manifest.nodes.filter(({ kind, body }) =>
    body ? body === "user" : kind === "client",
  );
  const nodes = places.flatMap(({ id, x, y }) => {
    const card = manifest.nodes.find((node) => node.id === id);
    if (!card) return [];
    // Without portrait positions, a phone's layout may turn the scene on its side.
    const portrait = places === phonePlaces ? { x, y } : undefined;
    return [{ ...card, place: { x, y }, portrait, look: Math.max(0, users.indexOf(card)) }];
  });
  const shown = new Set(nodes.map(({ id }) => id));
  const { links } = manifest;
  const clients = new Set(nodes.flatMap(({ id, kind }) => (kind === "client" ? [id] : [])));
  const used = (from: string, to: string): boolean =>
    !(clients.has(from) || clients.has(to)) || ways.has(`${from}>${to}`);
  const staged = {
    ...manifest,
    nodes,
    links:
      links === "all"
        ? links
        : links.filter(({ from, to }) => shown.has(from) && shown.has(to) && used(from, to)),
  };
  lastStaged.set(manifest, { ways, places, staged });
  return staged;
}
