import {
  Spacetime,
  type Diagram,
  type DiagramListeners,
} from "../features/spacetime/Spacetime.tsx";
import { mountSpacetime } from "../canvas/spacetime/mount.ts";
import type { SpacetimeScene } from "../canvas/spacetime/view.ts";
import { sampleNodes } from "../store/sample-nodes.ts";
import type { Lab } from "../store/lab.ts";
import type { Target } from "../store/target.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import { namesAt } from "../../worker/messages/names.ts";

/**
 * The space-time diagram and its toolbar. React only provides the container element, and the store redraws the diagram
 * directly on every frame.
 */
export function SpacetimeView() {
  return <Spacetime mount={mount} maxNodes={MAX_NODES} />;
}

/** The parts of the page's state that the diagram shows. */
const SHOWN = ["manifest", "selected", "pointed", "dark", "level"] as const;

function mount(element: HTMLElement, lab: Lab, heard: DiagramListeners): Diagram {
  let wasPlaying = false;
  const diagram = mountSpacetime(element, {
    select: (target) => lab.selection.select(target),
    point: (target) => lab.selection.point(target),
    // Pause while the user drags the playhead, and remember whether to resume on release. The timeline does the same.
    seek: (time) => {
      wasPlaying ||= lab.playbackControls.playing;
      lab.playbackControls.pause();
      void lab.playbackControls.seek(time);
    },
    rest: () => {
      if (wasPlaying) lab.playbackControls.play();
      wasPlaying = false;
    },
    destination: () => lab.playbackControls.destination,
    visit: (event) => void lab.playbackControls.visit(event),
    why: (event) => lab.explanations.showCauses(event),
    ...heard,
  });
  const draw = (): void => {
    const scene = sceneOf(lab);
    if (scene) diagram.update(scene);
  };
  draw();
  const quit = [
    lab.live.subscribe(draw),
    lab.page.subscribe((page, before) => {
      if (SHOWN.some((key) => page[key] !== before[key])) draw();
    }),
  ];
  const playing = lab.playback.store.subscribe(draw);
  return {
    zoomBy: (factor) => diagram.zoomBy(factor),
    fit: () => diagram.fit(),
    setFollow: (on) => diagram.setFollow(on),
    svg: () => diagram.svg(),
    destroy: () => {
      for (const unsubscribe of quit) unsubscribe();
      playing();
      diagram.destroy();
    },
  };
}

/** The maximum number of nodes that the diagram shows for a large cluster. */
const MAX_NODES = 40;

/** Caches the last result of `partOf`, which trims a large cluster's manifest to the nodes that the diagram shows. */
let shown: { readonly of: Manifest; readonly nodes: string; readonly manifest: Manifest } | null =
  null;

function partOf(manifest: Manifest, selected: Target | null): Manifest {
  const few = sampleNodes(
    manifest.nodes,
    MAX_NODES,
    selected?.type === "node" ? selected.id : null,
  );
  if (few === manifest.nodes) return manifest;
  const nodes = few.map(({ id }) => id).join(" ");
  if (shown?.of !== manifest || shown.nodes !== nodes)
    shown = { of: manifest, nodes, manifest: { ...manifest, nodes: few } };
  return shown.manifest;
}

function sceneOf(lab: Lab): SpacetimeScene | null {
  const { manifest: whole, selected, pointed, dark, level } = lab.page.getState();
  const manifest = whole && partOf(whole, selected);
  const { rows, revision, time, end, event, packets, number } = lab.live.getState();
  if (!manifest || number === 0) return null;
  return {
    ...{ manifest, selected, pointed, dark, revision, time, end, event, packets },
    rows: rows.all,
    names: namesAt(whole, level),
    playing: lab.playbackControls.playing,
  };
}
