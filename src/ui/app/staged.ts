/** A lesson's scene on the stage: only the nodes that have a role, where the scene puts them. */
import type { Scene } from "../canvas/scene.ts";
import type { Staged } from "../store/slices/scene.ts";
import type { Run } from "../store/run.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";

type Cast = Pick<Scene, "manifest" | "nodes" | "network">;

/** What is made of a run's parts for one scene, kept while the parts are the same. */
export class Casting {
  #ways: Staged["ways"] | null = null;
  #from: { readonly manifest: Manifest; readonly run: Pick<Run, "nodes" | "network"> } | null =
    null;
  #cast: Cast | null = null;

  of({ places, ways }: Staged, manifest: Manifest, { nodes, network }: Run): Cast {
    const before = this.#from;
    const same = this.#ways === ways && before?.manifest === manifest;
    if (same && before.run.nodes === nodes && before.run.network === network) return this.#cast!;
    const old = same ? this.#cast : null;
    this.#ways = ways;
    this.#from = { manifest, run: { nodes, network } };
    const shown = new Set((places ?? manifest.nodes).map(({ id }) => id));
    return (this.#cast = {
      manifest: old?.manifest ?? castIn(manifest, places, ways),
      nodes: new Map([...nodes].filter(([id]) => shown.has(id))),
      // How long messages take is the scene's own doing and says nothing.
      network:
        old && before?.run.network === network ? old.network : { ...network, conditions: [] },
    });
  }
}

function castIn(manifest: Manifest, places: Staged["places"], ways: Staged["ways"]): Manifest {
  if (places === null) return manifest;
  const nodes = places.flatMap(({ id, x, y }) => {
    const card = manifest.nodes.find((node) => node.id === id);
    return card ? [{ ...card, place: { x, y } }] : [];
  });
  const shown = new Set(nodes.map(({ id }) => id));
  const { links } = manifest;
  const clients = new Set(nodes.flatMap(({ id, kind }) => (kind === "client" ? [id] : [])));
  const used = (from: string, to: string): boolean =>
    !(clients.has(from) || clients.has(to)) || ways.has(`${from}>${to}`);
  return {
    ...manifest,
    nodes,
    links:
      links === "all"
        ? links
        : links.filter(({ from, to }) => shown.has(from) && shown.has(to) && used(from, to)),
  };
}
