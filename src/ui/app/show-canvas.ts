import type { StoreApi } from "zustand/vanilla";
import {
  flaggedNodes,
  flaggedVerdicts,
  highlightedNodes,
} from "../features/overlays/highlighted.ts";
import { withWrongAnswers, wrongAnswersIn } from "../features/overlays/wrong-answers.ts";
import { mountCanvas } from "../canvas/mount.ts";
import type { Highlight } from "../canvas/highlight.ts";
import type { Insets, Scene, CanvasView, CanvasHandlers } from "../canvas/scene.ts";
import { toCanvasTarget } from "../store/linked-selection.ts";
import type { Lab } from "../store/lab.ts";
import type { SceneView } from "../store/slices/scene.ts";
import { isWorkshop } from "../store/routes.ts";
import type { Run } from "../store/run.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import { siteUrl } from "../components/address.ts";
import { droppedSince } from "./dropped-messages.ts";
import { trailsSince } from "./trails.ts";
import { withFlaggedEntries } from "./flagged-entries.ts";
import { SceneFilter } from "./scene-filter.ts";
import type { ShownDesign } from "./show-design.ts";
import { nameScene } from "./name-scene.ts";
import { namesAt } from "../../worker/messages/names.ts";
import { loadReporting } from "../store/lost-files.ts";

/** The run that a canvas shows. */
export interface CanvasSource {
  readonly live: StoreApi<Run>;
  manifest(): Manifest | null;
  /** Returns the margins to keep free of nodes, to leave room for overlays. */
  insets?(): Insets | undefined;
}

/** The parts of the page's state that the canvas shows. */
const SHOWN = [
  "manifest",
  "selected",
  "pointed",
  "tool",
  "divide",
  "overTcp",
  "speed",
  "scrubbing",
  "dark",
  "reducedMotion",
  "presenter",
  "staged",
  "cast",
  "traced",
  "level",
  "sandboxMode",
  "selectedPart",
] as const;

/**
 * Mounts a canvas that follows a run frame by frame, bypassing React. Returns the canvas with functions to redraw and
 * unmount it.
 */
export function showCanvas(
  element: HTMLElement,
  lab: Lab,
  shown: CanvasSource,
  handlers: CanvasHandlers,
): { readonly stage: CanvasView; readonly redraw: () => void; readonly unmount: () => void } {
  const { taps } = lab;
  /** The Sandbox's part of the canvas, once it has loaded. */
  let design: ShownDesign | null = null;
  let isLoading = false;
  const current = () => (design && shown.manifest()?.design ? design.handlers : handlers);
  const canvas = mountCanvas(
    element,
    {
      ...handlers,
      act: (line) => current().act(line),
      menu: (target, at) => current().menu(target, at),
      clickAction: (target) => current().clickAction?.(target) ?? null,
    },
    taps,
  );
  const loadDesign = async (): Promise<void> => {
    isLoading = true;
    const { showDesign } = await loadReporting(
      lab.page,
      "Couldn’t load the canvas.",
      () => import("./show-design.ts"),
    );
    if (mounted) design = showDesign(lab, shown.live === lab.live, handlers);
    draw();
  };
  const sceneFilter = new SceneFilter();
  let mounted = true;
  const update = (): void => {
    if (!mounted) return;
    const scene = sceneOf(lab, shown, sceneFilter);
    if (!scene) return canvas.freeze();
    if (!scene.manifest.design) canvas.update(scene);
    else if (design) canvas.update(design.sceneOf(scene, shown.live.getState()));
    else if (!isLoading)
      loadDesign().catch(() =>
        lab.page.setState({
          notice: "Couldn’t load the canvas. Check your connection and reload.",
        }),
      );
  };
  const draw = (): void => {
    const { route, staged } = lab.page.getState();
    // Freezing can't wait for a tap's response, or a resize in that frame would draw the old scene again.
    if (route.type === "scenes" && staged === null) canvas.freeze();
    taps.after(update);
  };
  draw();
  const subscriptions = [
    shown.live.subscribe(draw),
    lab.page.subscribe((page, before) => {
      if (page.route !== before.route || SHOWN.some((key) => page[key] !== before[key])) draw();
    }),
  ];
  const playing = lab.playback.store.subscribe(draw);
  return {
    stage: canvas,
    redraw: draw,
    unmount() {
      mounted = false;
      for (const unsubscribe of subscriptions) unsubscribe();
      playing();
      design?.unmount();
      canvas.destroy();
    },
  };
}

function sceneOf(lab: Lab, shown: CanvasSource, sceneFilter: SceneFilter): Scene | null {
  const page = lab.page.getState();
  const run = shown.live.getState();
  const manifest = shown.manifest();
  if (!manifest || run.number === 0) return null;
  // The manifest and the run are in separate stores, so one of them is briefly ahead when a design replaces a lesson.
  if ((manifest.design === undefined) !== (run.status === null)) return null;
  const inLesson = page.route.type === "scenes";
  // The scene's run is still loading. Coming back from the Sandbox, the open run is still a design.
  if (inLesson && (page.staged === null || (manifest.design && !page.staged.isDesign))) return null;
  const staged = inLesson ? page.staged : null;
  const since = staged?.since ?? null;
  const cast = staged ?? (isWorkshop(page.route) ? page.cast : null);
  // If the user selected an event in another view, highlight its node or message as if hovered. Don't select that node
  // or message, or actions would apply to it.
  const highlighted = page.pointed ?? (page.selected?.type === "event" ? page.selected : null);
  const insets = shown.insets?.();
  // A beat can replace the scenario's ring with another figure of that type.
  const ring = [...(staged?.figures ?? []), manifest.hashRing ?? ""]
    .map((name) => run.figures[name])
    .find((figure) => figure?.type === "ring");
  const actsDirectly =
    (!inLesson || staged?.direct === true) && shown.live === lab.live && !manifest.recording;
  const visible = cast
    ? sceneFilter.of(cast, manifest, run)
    : { manifest, nodes: run.nodes, network: run.network };
  const { playing } = lab.playbackControls;
  const decisive = playing ? undefined : staged?.decisiveEvent;
  const flagged = flaggedVerdicts(run, staged?.flags)[0]?.result;
  const nodes = withWrongAnswers(
    visible.nodes,
    wrongAnswersIn(run, staged ? (staged.flags ?? []) : null),
    // A design's error rate doesn't count wrong answers, so its crosses must not either.
    manifest.design ? "degraded" : "failed",
  );
  const scene: Scene = {
    ...visible,
    // Only a lesson hides link conditions. In a failing run, they can be the cause.
    ...((!staged || staged.exercise?.showsConditions) && { network: run.network }),
    nodes: withFlaggedEntries(nodes, flagged?.entries),
    highlight: toHighlight(
      (staged ?? (shown.live === lab.live ? page.traced : null))?.light ?? null,
    ),
    rings: staged?.rings ?? "all",
    ...canvasFigures(run, staged?.figures ?? labFigures(manifest)),
    ...(ring && { hashRing: ring }),
    time: run.time,
    packets: run.packets,
    dropped:
      playing || (staged ? since : cast) === null ? run.dropped : droppedSince(run, since ?? -1),
    ...(!playing && since !== null && { trails: trailsSince(run, since, decisive) }),
    busy: staged?.busy?.[shown.live === lab.live ? 0 : 1],
    showsAllLinks: staged?.exercise?.picksLinks,
    isStep: page.route.type === "scenes" && staged?.exercise === undefined,
    isExercise: staged?.exercise !== undefined,
    deciding: decisive
      ? run.rows.all.findLast(({ id, node }) => id <= decisive && node)?.node
      : null,
    caption: run.caption,
    selected: page.selected,
    pointed: shown.live === lab.live ? toCanvasTarget(run, highlighted) : highlighted,
    highlighted: staged ? flaggedNodes(nodes, flagged?.nodes) : highlightedNodes(run),
    tool: page.tool === "point" && actsDirectly ? "direct" : page.tool,
    embedded: page.embed !== null,
    selectsMessages: isWorkshop(page.route),
    divide: page.divide,
    overTcp: page.overTcp,
    speed: page.speed,
    playing,
    lagging: lab.playbackControls.lagging,
    scrubbing: page.scrubbing,
    isHidden: !!staged?.shows,
    emblemFolder: siteUrl("emblems/"),
    dark: page.dark,
    reducedMotion: page.reducedMotion,
    presenter: page.presenter || staged !== null,
    projected: page.presenter,
    quiet: page.level === "five" && manifest.childNames !== undefined,
    ...(insets && { insets }),
    ...(staged ? { insets: page.presenter ? PROJECTED_INSETS : SCENE_INSETS, exact: true } : {}),
  };
  const names = namesAt(manifest, page.level);
  return names ? nameScene(scene, names) : scene;
}

/** The canvas's margins in a lesson. The top margin leaves room for labeled outlines around the topmost nodes. */
export const SCENE_INSETS = { top: 44, bottom: 0 };
const PROJECTED_INSETS = { top: 16, bottom: 0 };

const NONE: readonly never[] = [];
/** The outlines and arrows that a lesson draws on top of the canvas. */
type CanvasFigures = Pick<Scene, "outlines" | "arrows">;

const NOTHING: CanvasFigures = { outlines: NONE, arrows: NONE };
/**
 * Caches the outlines and arrows that a lesson draws on the canvas. Reusing the same objects avoids needless redraws.
 */
const drawn = new WeakMap<Run["figures"], Map<readonly string[], CanvasFigures>>();

const boards = new WeakMap<Manifest, readonly string[]>();

/** Returns the lab's key figure as a list, which is the same object on every call. */
function labFigures(manifest: Manifest): readonly string[] {
  if (!boards.has(manifest)) boards.set(manifest, manifest.board ? [manifest.board.figure] : NONE);
  return boards.get(manifest)!;
}

function canvasFigures({ figures }: Run, names: readonly string[]): CanvasFigures {
  if (names.length === 0) return NOTHING;
  const known = drawn.get(figures) ?? new Map<readonly string[], CanvasFigures>();
  drawn.set(figures, known);
  const named = names.map((name) => figures[name]);
  const made = known.get(names) ?? {
    outlines: named.flatMap((figure) => (figure?.type === "outlines" ? figure.outlines : [])),
    arrows: named.flatMap((figure) => (figure?.type === "arrows" ? figure.arrows : [])),
  };
  known.set(names, made);
  return made;
}

const highlightCache = new WeakMap<object, Highlight>();

function toHighlight(light: SceneView["light"]): Highlight | null {
  if (light === null) return null;
  const known = highlightCache.get(light);
  if (known) return known;
  const made: Highlight = { ...light, nodes: new Set(light.nodes), ways: new Set(light.ways) };
  highlightCache.set(light, made);
  return made;
}
