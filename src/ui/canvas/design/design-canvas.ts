/** Makes the shared canvas draw and edit a design. This folder loads only when a design is open. */
import {
  componentNamed,
  componentOfNode,
  labelOf,
  nodesOf,
  type Design,
  type Place,
} from "../../../sandbox/design/design.ts";
import { nodeName, renameFor } from "../../../sandbox/design/names.ts";
import type { Status } from "../../../worker/messages/frame.ts";
import type { CanvasExtension, Decor, ExtensionHost } from "../extension.ts";
import { centerOf, distanceToBox, grow, type Point } from "../geometry.ts";
import type { Handle } from "../handles.ts";
import { isPairHighlighted, type Highlight } from "../highlight.ts";
import { pointOn } from "../link-paths.ts";
import { computeBoundary } from "../partition.ts";
import type { Plan } from "../plan.ts";
import type { Scene, Target } from "../scene.ts";
import { Arranger, toPlace, type Arrangement } from "./arranger.ts";
import { drawCards, drawRegions, drawReplicationLabels } from "./backdrop.ts";
import { completeLine, shownNodes } from "./design-scene.ts";
import { Editor, type DesignHandlers, type EditorHost } from "./editor.ts";
import { drawNoteMark, drawNotes, notesOf, type Note } from "./notes.ts";
import { drawHalo, linkBetween, partOf, targetAt, type Part } from "./parts.ts";
import { pictureOf, type Picture } from "./picture.ts";
import { drawDots, drawRibbons, streamsOf, type Stream } from "./traffic.ts";
import { linkStates, pathsOf } from "./wires.ts";

/** The Sandbox's state that the canvas shows, besides the scene. */
export interface DesignState {
  readonly design: Design;
  readonly status: Status;
  readonly isBuilding: boolean;
  readonly selected: Part | null;
  /** The number of runs that the page has opened. */
  readonly opened: number;
}

const BUILD_KEYS =
  "Enter selects a component, and the arrow keys then move it. W starts a wire, and Delete removes. Shift+↓ switches to the wires.";
const ZOOM_HINT = "This is a large design. To zoom in, pinch, or scroll with Ctrl down.";
/** A portrait canvas that's narrower than this is arranged from top to bottom, in px. */
const NARROW = 620;
/** At this playback speed or below, single messages are slow enough to follow. */
const SLOW = 0.02;
/** A cut link can drop thousands of messages per second, so only the latest few are shown. */
const MAX_DROPPED = 4;

/** Returns a function that computes its result again only when one of its inputs has changed. */
function memo<T>(): (inputs: readonly unknown[], compute: () => T) => T {
  let last: { readonly inputs: readonly unknown[]; readonly value: T } | null = null;
  return (inputs, compute) => {
    if (!last?.inputs.every((input, i) => input === inputs[i])) last = { inputs, value: compute() };
    return last!.value;
  };
}

export class DesignCanvas implements CanvasExtension, EditorHost {
  readonly editor: Editor;
  canvas!: ExtensionHost;
  picture!: Picture;
  subject = {};
  private state!: DesignState;
  private arranger = new Arranger();
  private runNodes: Scene["nodes"] = new Map();
  private streams: readonly Stream[] = [];
  private notes: readonly Note[] = [];
  private readonly cache = {
    names: memo<Pick<Scene, "nameOf" | "rename">>(),
    arrangement: memo<Arrangement>(),
    picture: memo<Picture>(),
    paths: memo<Plan["paths"]>(),
    links: memo<Omit<Plan, "decor">>(),
    lit: memo<readonly Stream[]>(),
    notes: memo<readonly Note[]>(),
    plan: memo<Plan>(),
  };

  constructor(handlers: DesignHandlers) {
    this.editor = new Editor(this, handlers);
  }

  get selected(): Part | null {
    return this.state.selected;
  }

  get tools(): Editor | null {
    return this.state.isBuilding ? this.editor : null;
  }

  get keys(): string | null {
    return this.state.isBuilding ? BUILD_KEYS : null;
  }

  attach(canvas: ExtensionHost): void {
    this.canvas = canvas;
  }

  /** Returns the scene to draw for a run of a design. */
  sceneOf(scene: Scene, state: DesignState): Scene {
    const before = this.state as DesignState | undefined;
    const { design, status, isBuilding } = state;
    this.state = state;
    this.runNodes = scene.nodes;
    // A restart of the same design keeps the arrangement and the zoom.
    if (before && before.opened !== state.opened && outline(before.design) !== outline(design))
      [this.arranger, this.subject] = [new Arranger(), {}];
    if (before?.design !== design) this.editor.designChanged();
    if (before?.isBuilding && !isBuilding) this.editor.cancel();
    const showsMessages = scene.speed <= SLOW || (!isBuilding && !scene.playing);
    const turned = (this.picture as Picture | undefined)?.arrangement.turned ?? false;
    return {
      ...scene,
      ...this.cache.names([design], () => namesOf(design)),
      extension: this,
      revision: `${isBuilding} ${JSON.stringify(state.selected)}`,
      nodes: shownNodes(design, scene.nodes, status, turned),
      packets: showsMessages
        ? scene.packets
        : new Map([...scene.packets].filter(([, { waits }]) => waits === "user")),
      dropped: scene.dropped.filter(({ reason }) => reason !== "crashed").slice(-MAX_DROPPED),
      ...(isBuilding && { tool: "point", selected: null }),
    };
  }

  plan(scene: Scene, width: number, height: number): Plan {
    const { design, status } = this.state;
    const { cache, editor } = this;
    const { network, nodes, insets = { top: 0, bottom: 0 } } = scene;
    const view = [design, this.arranger, width, height, insets.top, insets.bottom];
    const arrangement = cache.arrangement(view, () => {
      const turned = width < NARROW && height > width * 0.7;
      const free = Math.max(120, height - insets.top - insets.bottom);
      const area = { x: 0, y: insets.top, width: Math.max(120, width), height: free };
      return this.arranger.arrange(
        design,
        scene.manifest.nodes,
        grow(area, turned ? -2 : -8),
        turned,
      );
    });
    const wasLegible = ((this.picture as Picture | undefined)?.layout.scale ?? 1) === 1;
    if (wasLegible && arrangement.level.scale < 1) this.canvas.hint(ZOOM_HINT);
    const hidden = design.components.flatMap(nodesOf).filter((id) => !nodes.has(id));
    const picture = cache.picture([arrangement, hidden.join(), editor.shift], () =>
      pictureOf(design, arrangement, { width, height, insets }, new Set(hidden), editor.shift),
    );
    this.picture = picture;
    const links = cache.links([picture, network], () => {
      const paths = cache.paths([picture], () => pathsOf(picture.links));
      return {
        layout: picture.layout,
        pairs: paths.listed.map(({ pair }) => pair),
        paths,
        states: linkStates(picture.links, network),
        // The boundary is too slow to compute for each step of a drag.
        boundary: editor.shift ? null : computeBoundary(network.partition, picture.layout),
        shown: paths.listed,
      };
    });
    this.streams = streamsOf(picture, links.states, nodes, status.recent.flows, this.streams);
    const notes = notesOf(design, status, this.runNodes);
    this.notes = cache.notes([JSON.stringify(notes)], () => notes);
    const { highlight } = scene;
    const lit = cache.lit([this.streams, highlight], () =>
      onlyHighlighted(this.streams, picture, highlight),
    );
    return cache.plan([links, lit, this.notes], () => ({
      ...links,
      decor: this.decorOf(picture, lit, this.notes),
    }));
  }

  private decorOf(picture: Picture, streams: readonly Stream[], notes: readonly Note[]): Decor {
    let unplaced: readonly Note[] = [];
    return {
      isMoving: streams.some(({ rate }) => rate > 0),
      drawGround: (pen) => drawRegions(pen, picture),
      drawLinks: (pen) => drawRibbons(pen, streams, picture),
      drawLabels(pen) {
        drawCards(pen, picture);
        drawReplicationLabels(pen, picture);
        unplaced = drawNotes(pen, notes, picture);
        for (const { component, description } of unplaced)
          for (const figure of picture.figures)
            if (figure.component.name === component)
              pen.signs.unshift({ ...figure.extent, description });
      },
      drawMoving: (pen, { scene, time, isExported }, occupied) => {
        drawDots(pen, streams, picture, scene.reducedMotion ? 0 : time / scene.speed, occupied);
        for (const note of unplaced.toReversed()) drawNoteMark(pen, note, picture);
        if (isExported) return;
        const { isBuilding, selected } = this.state;
        if (isBuilding) this.editor.draw(pen, occupied);
        else if (selected) drawHalo(pen, picture, selected, "pointed", occupied);
      },
    };
  }

  /** Adds the notes to the nodes' buttons. In Build mode, there's one button per wire and one per region. */
  handles(usual: readonly Handle[]): Handle[] {
    const { picture, notes } = this;
    const { isBuilding, selected, design } = this.state;
    const isSelected = (target: Target): boolean =>
      selected !== null && JSON.stringify(partOf(picture, target)) === JSON.stringify(selected);
    const handles = usual.map((handle) => {
      const { target, name } = handle;
      if (target.type !== "node") return handle;
      const own = notes.filter(({ component }) => component === componentOfNode(target.id));
      return {
        ...handle,
        name: [name, ...own.map(({ description }) => description)].join(", "),
        pressed: isBuilding ? isSelected(target) : handle.pressed,
      };
    });
    if (!isBuilding) return handles;
    const button = (target: Target, name: string, mark: string, at: Point, width: number) => {
      return { target, name, mark, at, width, height: 24, angle: 0, pressed: isSelected(target) };
    };
    const regions = picture.regions.map(({ component, box }) => {
      const { name } = component;
      const at = { x: centerOf(box).x, y: box.y + 13 };
      return button(
        { type: "node", id: name },
        `Region ${labelOf(component)}`,
        name,
        at,
        box.width,
      );
    });
    const wires = design.wires.flatMap((wire) => {
      const path = picture.links.find((link) => link.wire === wire)?.path;
      if (!path) return [];
      const [from, to] = [wire.from, wire.to].map((name) => labelOf(componentNamed(design, name)!));
      const target: Target = { type: "link", from: path.pair.a, to: path.pair.b };
      const mark = `${wire.from}>${wire.to}`;
      return button(target, `Wire from ${from} to ${to}`, mark, pointOn(path, path.anchor), 24);
    });
    return [...handles.filter(({ target }) => target.type === "node"), ...regions, ...wires];
  }

  targetAt(at: Point, touch: boolean): Target | null {
    return targetAt(this.picture, at, touch);
  }

  /** Returns the part that a node or a link belongs to. */
  partOf(target: Target): Part | null {
    return partOf(this.picture, target);
  }

  /** Returns whether a link stands for several pairs of nodes. */
  isBundle(target: Target): boolean {
    const link = target.type === "link" && linkBetween(this.picture, target.from, target.to);
    return link ? link.pairs.length > 1 : false;
  }

  /** Completes a script line that was written for the nodes and links in the picture. */
  complete(line: string): string {
    return completeLine(line, this.picture, [...this.runNodes.keys()]);
  }

  /** Converts client coordinates to a place and the region there, or to null outside the canvas. */
  placeAt(x: number, y: number): (Place & { region?: string }) | null {
    const picture = this.picture as Picture | undefined;
    if (!picture || distanceToBox({ x, y }, this.canvas.root.getBoundingClientRect()) > 0)
      return null;
    const at = this.canvas.toCanvasPoint(x, y);
    const region = picture.regions.find(({ box }) => distanceToBox(at, box) === 0)?.component.name;
    return { ...toPlace(picture.arrangement, at), ...(region !== undefined && { region }) };
  }
}

function namesOf(design: Design): Pick<Scene, "nameOf" | "rename"> {
  return { nameOf: (id) => nodeName(design, id), rename: renameFor(design, "prose") };
}

/** Reduces the streams that aren't highlighted to faint lines, so that one request's path stands out. */
function onlyHighlighted(
  streams: readonly Stream[],
  { links }: Picture,
  highlight: Highlight | null,
): readonly Stream[] {
  if (highlight === null) return streams;
  const lit = links.filter(({ pairs }) =>
    pairs.some(({ a, b }) => isPairHighlighted(highlight, a, b)),
  );
  return streams.map((stream) => {
    if (!lit.some(({ path }) => path === stream.path)) return { ...stream, look: "spare", rate: 0 };
    // A link without traffic, such as one to a node that has since crashed, gets the strongest plain line.
    return stream.rate > 0 ? stream : { ...stream, look: "replication" };
  });
}

/** Returns text that is equal for two designs if they differ only in their settings and places. */
function outline({ components, wires }: Design): string {
  return [
    ...components.map(({ name, kind }) => `${name} ${kind}`),
    ...wires.map(({ from, to }) => `${from}>${to}`),
  ]
    .sort()
    .join();
}
