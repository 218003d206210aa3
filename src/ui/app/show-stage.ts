import type { StoreApi } from "zustand/vanilla";
import { accusedBy } from "../features/overlays/highlighted.ts";
import { mountStage } from "../canvas/mount.ts";
import type { Lit } from "../canvas/highlight.ts";
import type { Insets, Scene, Stage, StageHandlers } from "../canvas/scene.ts";
import { onStage } from "../store/linked-selection.ts";
import type { Lab } from "../store/lab.ts";
import type { Staged } from "../store/slices/scene.ts";
import type { Run } from "../store/run.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import { lostSince } from "./losses.ts";
import { Casting } from "./staged.ts";

/** The run that a stage shows. */
export interface Shown {
  readonly live: StoreApi<Run>;
  manifest(): Manifest | null;
  /** Room to keep free of nodes, for what lies over the canvas. */
  insets?(): Insets | undefined;
}

/** The parts of the page's state that a stage shows. */
const SHOWN = [
  "manifest",
  "selected",
  "pointed",
  "tool",
  "divide",
  "overTcp",
  "speed",
  "dark",
  "reducedMotion",
  "presenter",
  "staged",
  "place",
] as const;

/** Mounts a stage that follows a run from frame to frame, past React. Answers it, and what takes it away. */
export function showStage(
  element: HTMLElement,
  lab: Lab,
  shown: Shown,
  handlers: StageHandlers,
): { readonly stage: Stage; readonly redraw: () => void; readonly quit: () => void } {
  const { taps } = lab;
  const stage = mountStage(element, handlers, taps);
  const casting = new Casting();
  let mounted = true;
  const update = (): void => {
    const scene = mounted && sceneOf(lab, shown, casting);
    if (scene) stage.update(scene);
  };
  const draw = (): void => taps.after(update);
  draw();
  const listening = [
    shown.live.subscribe(draw),
    lab.page.subscribe((page, before) => {
      if (SHOWN.some((key) => page[key] !== before[key])) draw();
    }),
  ];
  const playing = lab.playback.store.subscribe(draw);
  return {
    stage,
    redraw: draw,
    quit() {
      mounted = false;
      for (const item of listening) item();
      playing();
      stage.destroy();
    },
  };
}

function sceneOf(lab: Lab, shown: Shown, casting: Casting): Scene | null {
  const page = lab.page.getState();
  const run = shown.live.getState();
  const manifest = shown.manifest();
  if (!manifest || run.number === 0) return null;
  const taught = page.place.type === "scenes";
  // The scene's run is being opened.
  if (taught && page.staged === null) return null;
  const staged = taught ? page.staged : null;
  const since = staged?.since ?? null;
  // An event that is chosen elsewhere is lit here too, but what hands act on stays what they chose here.
  const lit = page.pointed ?? (page.selected?.type === "event" ? page.selected : null);
  const insets = shown.insets?.();
  const actsDirectly = !taught && shown.live === lab.live && !manifest.recording;
  return {
    manifest,
    nodes: run.nodes,
    network: run.network,
    ...(staged ? casting.of(staged, manifest, run) : {}),
    light: litBy(staged?.light ?? null),
    rings: staged?.rings ?? "all",
    ...drawnOn(run, staged),
    time: run.time,
    packets: run.packets,
    dropped: since === null || lab.transport.playing ? run.dropped : lostSince(run, since),
    caption: run.caption,
    selected: page.selected,
    pointed: shown.live === lab.live ? onStage(run, lit) : lit,
    highlighted: staged ? NONE : accusedBy(run),
    tool: page.tool === "point" && actsDirectly ? "direct" : page.tool,
    embedded: page.embed !== null,
    divide: page.divide,
    overTcp: page.overTcp,
    speed: page.speed,
    playing: lab.transport.playing,
    dark: page.dark,
    reducedMotion: page.reducedMotion,
    presenter: page.presenter || staged !== null,
    projected: page.presenter,
    ...(insets && { insets }),
    ...(staged ? { insets: page.presenter ? PROJECTED_INSETS : SCENE_INSETS, exact: true } : {}),
  };
}

/** Outlines and their names want room above the uppermost node. */
const SCENE_INSETS = { top: 44, bottom: 0 };
const PROJECTED_INSETS = { top: 16, bottom: 0 };

const NONE: readonly never[] = [];
/** What the scene's figures draw on the stage itself. */
type OnStage = Pick<Scene, "outlines" | "arrows">;

const NOTHING: OnStage = { outlines: NONE, arrows: NONE };
/** Kept while the run's figures are the same, so that nothing is drawn anew. */
const drawn = new WeakMap<Run["figures"], Map<readonly string[], OnStage>>();

function drawnOn({ figures }: Run, staged: Staged | null): OnStage {
  if (!staged) return NOTHING;
  const known = drawn.get(figures) ?? new Map<readonly string[], OnStage>();
  drawn.set(figures, known);
  const named = staged.figures.map((name) => figures[name]);
  const made = known.get(staged.figures) ?? {
    outlines: named.flatMap((figure) => (figure?.type === "outlines" ? figure.outlines : [])),
    arrows: named.flatMap((figure) => (figure?.type === "arrows" ? figure.arrows : [])),
  };
  known.set(staged.figures, made);
  return made;
}

const lit = new WeakMap<object, Lit>();

function litBy(light: Staged["light"]): Lit | null {
  if (light === null) return null;
  const known = lit.get(light);
  if (known) return known;
  const made: Lit = {
    nodes: new Set(light.nodes),
    ways: new Set(light.ways),
    only: light.only,
  };
  lit.set(light, made);
  return made;
}
