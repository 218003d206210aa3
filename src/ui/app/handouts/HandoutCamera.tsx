import { useEffect, useRef, useState } from "react";
import { createPortal } from "react-dom";
import { useStore } from "zustand";
import { downloadsSettled } from "../../../loading/download.ts";
import { namesAt } from "../../../worker/messages/names.ts";
import type { CanvasHandlers, CanvasView } from "../../canvas/scene.ts";
import { LabContext, useLab, usePage } from "../../components/lab-context.ts";
import { asWritten, NamesContext } from "../../components/names-context.ts";
import { SceneLegend } from "../../features/overlays/Legend.tsx";
import figures from "../../features/scenes/figures/Figures.module.css";
import { LazyFigure } from "../../features/scenes/figures/LazyFigure.tsx";
import { Flags } from "../../features/scenes/Flags.tsx";
import { RunTitle } from "../../features/scenes/RunTitle.tsx";
import type { CameraProps } from "../../features/sheet/pictures.ts";
import type { ComparisonRun } from "../../store/comparison-run.ts";
import type { Lab } from "../../store/lab.ts";
import { getLessonPlayer } from "../../store/lesson-player.ts";
import type { Run } from "../../store/run.ts";
import { showCanvas } from "../show-canvas.ts";
import styles from "./HandoutCamera.module.css";
import { snapshot } from "./snapshot.ts";

/** The lab that plays the scenes. It's kept for the next handout, because a lab can't be closed. */
let studio: Lab | null = null;
const canvases = new Map<Element, CanvasView>();

const ignore = (): void => undefined;
const NO_HANDLERS: CanvasHandlers = {
  act: ignore,
  select: ignore,
  point: ignore,
  menu: ignore,
  hold: () => ignore,
};

function createStudio(lab: Lab): Lab {
  const own = lab.another();
  own.page.setState({
    route: { type: "scenes", lesson: "", at: null },
    level: "student",
    dark: false,
    // A picture must not catch a fade or a pulse halfway.
    reducedMotion: true,
  });
  return own;
}

/** Plays a lesson out of sight with the ordinary player, in the light theme, and takes a picture of one moment. */
export function HandoutCamera({ lesson, position, onPicture }: CameraProps) {
  const lab = useLab();
  const [own] = useState(() => (studio ??= createStudio(lab)));
  const stage = useRef<HTMLDivElement>(null);
  useEffect(() => () => getLessonPlayer(own).leave(), [own]);
  useEffect(() => {
    let isWanted = true;
    const element = stage.current!;
    const take = async (): Promise<HTMLElement | null> => {
      await getLessonPlayer(own).show(lesson, position);
      if (own.page.getState().staged === null) return null;
      await settle(own, element);
      return isWanted ? snapshot(element, canvases) : null;
    };
    void take()
      .catch(() => null)
      .then((picture) => isWanted && onPicture(position, picture));
    return () => {
      isWanted = false;
    };
  }, [own, lesson, position, onPicture]);
  return createPortal(
    <div className={styles.studio} inert aria-hidden="true">
      <div ref={stage} className={styles.stage}>
        <LabContext value={own}>
          <Stage />
        </LabContext>
      </div>
    </div>,
    document.body,
  );
}

const nextFrame = (): Promise<number> => new Promise(requestAnimationFrame);

/** The most rounds that {@link settle} waits for a stage that keeps changing. */
const MAX_ROUNDS = 200;

/** Waits until the stage has everything that it loads on demand: code, fonts, plots, and the second run. */
async function settle(lab: Lab, stage: HTMLElement): Promise<void> {
  const { second } = getLessonPlayer(lab).state.getState();
  await second?.run.follow(lab.live.getState().time);
  const isWaiting = (): boolean =>
    lab.page.getState().shown !== lab.live.getState() ||
    second?.run.shown.getState() !== second?.run.live.getState() ||
    stage.querySelector("[data-loading-figure], [data-canvas]:not(:has([data-detail]))") !== null;
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const before = stage.innerHTML;
    await Promise.all([downloadsSettled(), document.fonts.ready, lab.queries.plots()]);
    // React renders in the first frame, and the canvas draws in the second.
    await nextFrame();
    await nextFrame();
    if (!isWaiting() && stage.innerHTML === before) return;
  }
}

/** Stacks everything that the player shows for a beat. Unlike the player's layout, it doesn't depend on the window. */
function Stage() {
  const second = useStore(getLessonPlayer(useLab()).state, (player) => player.second);
  const names = usePage(({ manifest, level }) => namesAt(manifest, level));
  const staged = usePage((page) => page.staged);
  const run = usePage((page) => page.shown);
  const small = staged?.figures.filter((name) => name !== staged.shows) ?? [];
  return (
    <NamesContext value={names?.rename ?? asWritten}>
      {second && <RunTitle second={second} which="top" />}
      <RunPicture run={run} other={null} />
      {second && <RunTitle second={second} which="bottom" />}
      {second && <SecondRunPicture other={second.run} />}
      <SceneLegend />
      {staged &&
        small.map((name) => (
          <LazyFigure key={name} name={name} run={run} view={staged} className={figures.figure} />
        ))}
    </NamesContext>
  );
}

function SecondRunPicture({ other }: { readonly other: ComparisonRun }) {
  return <RunPicture run={useStore(other.shown)} other={other} />;
}

function RunPicture({ run, other }: { readonly run: Run; readonly other: ComparisonRun | null }) {
  const staged = usePage((page) => page.staged);
  if (!staged) return null;
  const large = staged.shows ?? staged.board?.figure;
  return (
    <>
      <div className={styles.flags}>
        <Flags run={run} ids={staged.flags} />
      </div>
      {staged.shows === null && <Canvas other={other} />}
      {large !== undefined && (
        <LazyFigure name={large} run={run} view={staged} className={figures.figure} />
      )}
    </>
  );
}

function Canvas({ other }: { readonly other: ComparisonRun | null }) {
  const lab = useLab();
  const container = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = container.current!;
    const source = other
      ? { live: other.live, manifest: () => other.manifest }
      : { live: lab.live, manifest: () => lab.page.getState().manifest };
    const { stage, unmount } = showCanvas(element, lab, source, NO_HANDLERS);
    canvases.set(element, stage);
    return () => {
      canvases.delete(element);
      unmount();
    };
  }, [lab, other]);
  return <div ref={container} className={styles.canvas} data-canvas />;
}
