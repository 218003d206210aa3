import { useEffect, useLayoutEffect, useState } from "react";
import { useStore } from "zustand";
import type { SceneLesson } from "../../../lessons/catalog/lesson-scenes.ts";
import { siteUrl } from "../../components/address.ts";
import { useLab, usePage } from "../../components/lab-context.ts";
import { Notice } from "../../features/overlays/Notice.tsx";
import { Toaster } from "../../features/overlays/Toaster.tsx";
import { KeyFigure } from "../../features/scenes/figures/Figures.tsx";
import { Stacked } from "../../features/scenes/figures/stacked.ts";
import { SceneCaption } from "../../features/scenes/SceneCaption.tsx";
import { SceneHeader } from "../../features/scenes/SceneHeader.tsx";
import { ScenePane } from "../../features/scenes/ScenePane.tsx";
import styles from "../../features/scenes/Scenes.module.css";
import type { Lab } from "../../store/lab.ts";
import type { Route } from "../../store/routes.ts";
import { CUSTOM_LABEL, isCustomLesson, preloadLesson } from "../../store/lesson-loader.ts";
import { getLessonPlayer } from "../../store/lesson-player.ts";
import { useLecture } from "../presenter/use-lecture.tsx";
import { useMedia } from "../../components/use-media.ts";
import { listenToSceneKeys } from "./keys.ts";
import { lazy } from "../../components/lazy.tsx";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";
import { OpeningVeil } from "./OpeningVeil.tsx";

// The text stays readable while the canvas is loading, or if it's lost.
const canvas = () => import("./SceneCanvas.tsx");
const SceneCanvas = lazy(() => canvas().then((file) => ({ default: file.SceneCanvas })));
const CanvasNotes = lazy(() => canvas().then((file) => ({ default: file.CanvasNotes })));

const Scorecard = lazy(() =>
  import("../../features/scenes/EndOfLesson.tsx").then((file) => ({ default: file.Scorecard })),
);

const RunChange = lazy(() =>
  import("../../features/scenes/RunChange.tsx").then((file) => ({ default: file.RunChange })),
);

const LectureBar = lazy(() =>
  import("../presenter/LectureBar.tsx").then((file) => ({ default: file.LectureBar })),
);

/**
 * Loads a lesson's text, the canvas, and the first scenario, without waiting for the first render to ask for them.
 * Resolves once the text has arrived or been lost.
 */
export async function preloadScenes(lab: Lab, lesson: string): Promise<void> {
  // The layout reports a failure when it loads them itself.
  void Promise.allSettled([SceneCanvas.fetch(), CanvasNotes.fetch()]);
  await preloadLesson(lab, lesson);
}

/** Loads the canvas's parts and these emblems ahead of time. Rejects if the canvas's code is lost. */
export async function prepareCanvas(emblems: readonly string[]): Promise<void> {
  await (await canvas()).preloadParts(emblems, siteUrl("emblems/"));
}

/** The media query for the layout that puts the text below the canvas. */
const STACKED = "(max-width: 760px) and (max-aspect-ratio: 4 / 3)";

interface SceneLayoutProps {
  readonly route: Extract<Route, { type: "scenes" }>;
}

/**
 * The layout of a lesson: the canvas, the caption, the text, and a Next button. Presenter mode shows a larger, simpler
 * version.
 */
export function SceneLayout({ route }: SceneLayoutProps) {
  const lab = useLab();
  const presenter = usePage((page) => page.presenter);
  const place = usePage((page) => page.lecture);
  const stacked = useMedia(STACKED);
  const title = usePage((page) => page.lessonMeta?.title);
  const flags = useStore(
    getLessonPlayer(lab).state,
    ({ lesson, scene, challenge, exercise, role }) =>
      challenge
        ? challenge.flagsViolations
        : flagsViolations(lesson, scene, Boolean(exercise ?? role)),
  );
  const finished = useStore(
    getLessonPlayer(lab).state,
    ({ lesson, scene, challenge }) => scene === lesson?.scenes.length && !challenge,
  );
  const hasStarted = useStore(getLessonPlayer(lab).state, ({ scene }) => scene >= 0);
  const lecture = useLecture({
    pagedown: { down: () => void getLessonPlayer(lab).next() },
    pageup: { down: () => void getLessonPlayer(lab).back() },
  });
  // Whether the lecturer last used the pointer rather than the keyboard. The caption's buttons appear on hover only
  // while this is true. Otherwise a resting pointer would keep them on the screen.
  const [pointing, setPointing] = useState(false);
  useLayoutEffect(() => listenToSceneKeys(lab, getLessonPlayer(lab)), [lab]);
  useEffect(() => {
    if (!presenter) return;
    const stop = new AbortController();
    for (const type of ["pointermove", "pointerdown", "keydown"])
      window.addEventListener(type, () => setPointing(type !== "keydown"), { signal: stop.signal });
    return () => stop.abort();
  }, [presenter]);
  return (
    <div className={styles.scenes} data-presenter={presenter} data-pointing={pointing}>
      {!presenter && (
        <SceneHeader onPresent={() => lab.page.setState({ presenter: true, selected: null })} />
      )}
      {presenter && place && (
        <LazyBoundary failure={null}>
          <LectureBar
            place={place}
            onStep={(by) => void getLessonPlayer(lab)[by === 1 ? "next" : "back"]()}
          />
        </LazyBoundary>
      )}
      {isCustomLesson(route.lesson) && (
        <section className={styles.custom} aria-label="Source">
          {CUSTOM_LABEL}
        </section>
      )}
      <div className={styles.body}>
        <main className={styles.main} data-flags={flags}>
          {presenter && <h1 className="hidden">{title}</h1>}
          <Notice />
          <div id="stage" tabIndex={-1} className={styles.stage}>
            <LazyBoundary>
              <SceneCanvas grows={stacked && !presenter} />
            </LazyBoundary>
            <LazyBoundary failure={null}>
              {finished ? !presenter && <Scorecard /> : hasStarted && <RunChange />}
            </LazyBoundary>
            {hasStarted && <OpeningVeil />}
            <Toaster />
          </div>
          <SceneCaption lecture={presenter ? lecture.buttons : null} />
        </main>
        <Stacked value={stacked}>
          {!finished && <KeyFigure />}
          <ScenePane
            brief={presenter && !lecture.explained}
            notes={
              <LazyBoundary failure={null}>
                <CanvasNotes />
              </LazyBoundary>
            }
          />
        </Stacked>
      </div>
      {lecture.layers}
    </div>
  );
}

/**
 * Returns whether any beat of a scene can flag a violation, or its exercise or role-play if one `isActive`. The summary
 * keeps showing the last scene.
 */
function flagsViolations(lesson: SceneLesson | null, index: number, isActive: boolean): boolean {
  if (!lesson || index < 0) return false;
  const scene = lesson.scenes[index] ?? lesson.scenes.findLast(({ skipped }) => !skipped)!;
  const { parts, turn, rolePlay } = scene;
  const steps = (rolePlay?.decisions ?? []).flatMap(({ lead, choices }) => [
    lead,
    ...choices.map(({ outcome }) => outcome),
  ]);
  return [
    scene,
    ...parts.filter((part) => part.type === "beat"),
    ...(isActive ? [turn, rolePlay?.setting, ...steps] : []),
  ].some((one) => one?.flags?.length);
}
