import { useEffect, useLayoutEffect, useRef } from "react";
import { useStore } from "zustand";
import { keepTrying } from "../../../loading/download.ts";
import type { CanvasView } from "../../canvas/scene.ts";
import { useInPhase, useLab, usePage } from "../../components/lab-context.ts";
import { NodePeek } from "../../features/scenes/NodePeek.tsx";
import { RunStage } from "../../features/scenes/RunStage.tsx";
import { RunTitle } from "../../features/scenes/RunTitle.tsx";
import twoRuns from "../../features/scenes/TwoRuns.module.css";
import { ComparisonCanvas } from "../ComparisonCanvas.tsx";
import type { Lab } from "../../store/lab.ts";
import { getLessonPlayer } from "../../store/lesson-player.ts";
import type { Menu } from "../../store/slices/selection.ts";
import type { Target } from "../../store/target.ts";
import styles from "../App.module.css";
import { LazyCanvasMenu } from "../LazyCanvasMenu.tsx";
import { showCanvas } from "../show-canvas.ts";
import { useStageGrowth } from "./use-stage-growth.ts";

export { preloadParts } from "../../canvas/kit/lazy-parts.ts";
export { CanvasNotes } from "./CanvasNotes.tsx";

/** The code that lists an exercise's moves, once it has loaded. */
let moves: typeof import("../../store/exercise-moves.ts") | null = null;
const loadMoves = async () =>
  (moves ??= await keepTrying(() => import("../../store/exercise-moves.ts")));

interface SceneCanvasProps {
  /** Whether the canvas may take height from the text below it. */
  readonly grows: boolean;
}

/**
 * The canvas in a lesson. Clicking a node, link, or message normally inspects it. During an exercise, a click performs
 * one of the exercise's allowed actions.
 */
export function SceneCanvas({ grows }: SceneCanvasProps) {
  const lab = useLab();
  // During an exercise, the node details must not cover the canvas, so they appear beside it.
  const turn = useStore(getLessonPlayer(lab).state, (player) => player.exercise !== null);
  // A final challenge is graded from its plan, so a fault from the canvas would make the picture disagree with the result.
  const acts = useStore(getLessonPlayer(lab).state, (player) => player.challenge === null);
  const second = useStore(getLessonPlayer(lab).state, (player) => player.second);
  // The canvas is hidden when a figure replaces it.
  const hidden = usePage((page) => (page.staged?.shows ?? null) !== null);
  const round = usePage((page) => page.manifest?.hashRing !== undefined);
  const container = useRef<HTMLDivElement>(null);
  useStageGrowth(container, grows);
  const view = useRef<CanvasView>(null);
  const isUntouched = useStore(
    getLessonPlayer(lab).state,
    ({ exercise }) => !exercise?.status?.actions,
  );
  const isPlaying = useInPhase("playing");
  useEffect(() => {
    if (!turn) return;
    void loadMoves().then(() => view.current?.refresh());
    return () => view.current?.refresh();
  }, [turn]);
  // Mounting before the paint lets the canvas draw in the same frame as the page around it.
  useLayoutEffect(() => {
    const element = container.current;
    if (!element) return;
    let pressed = { x: 0, y: 0 };
    const watch = ({ clientX, clientY }: PointerEvent): void => {
      pressed = { x: clientX, y: clientY };
    };
    element.addEventListener("pointerdown", watch, true);
    const { stage, unmount } = showCanvas(
      element,
      lab,
      { live: lab.live, manifest: () => lab.page.getState().manifest },
      {
        act: (text) => void lab.interventions.tryIntervene(text),
        select(target) {
          if (target && getLessonPlayer(lab).exercise?.playing)
            void offerMoves(lab, target, pressed, "click");
          else lab.page.setState({ selected: target });
        },
        point: (target) => lab.selection.point(target),
        // Pause without resuming afterward. In a lesson, playback continues only when the learner asks for it.
        hold() {
          lab.playbackControls.pause();
          return () => undefined;
        },
        menu(target, at) {
          if (getLessonPlayer(lab).exercise?.playing) void offerMoves(lab, target, at, "menu");
          else if (!getLessonPlayer(lab).state.getState().challenge)
            lab.selection.openMenu(target, at);
        },
        describeSelection(target) {
          const playing = getLessonPlayer(lab).exercise?.playing ?? null;
          return (
            moves &&
            playing &&
            moves.describeMoves(moves.movesFor(target, lab.live.getState(), playing))
          );
        },
      },
    );
    view.current = stage;
    const unregister = lab.registerCanvasImage(stage);
    return () => {
      element.removeEventListener("pointerdown", watch, true);
      view.current = null;
      unregister();
      unmount();
    };
  }, [lab]);
  return (
    <>
      <div className={twoRuns.run} data-round={(round && second && !hidden) || undefined}>
        {second && <RunTitle second={second} which="top" />}
        <RunStage store={null} paired={second !== null}>
          <div
            ref={container}
            className={styles.canvas}
            inert={hidden}
            data-canvas
            data-exercise={turn ? (isUntouched && !isPlaying ? "inviting" : "started") : undefined}
          />
        </RunStage>
      </div>
      {second && (
        <div className={twoRuns.run}>
          <RunTitle second={second} which="bottom" />
          <RunStage store={second.run.shown} paired>
            {!hidden && <ComparisonCanvas comparisonRun={second.run} />}
          </RunStage>
        </div>
      )}
      {!turn && <NodePeek acts={acts} />}
      <LazyCanvasMenu />
    </>
  );
}

/** Handles a click or a request for a menu during an exercise. */
async function offerMoves(lab: Lab, target: Target, at: Menu["at"], how: "click" | "menu") {
  const { makeOrOffer } = await loadMoves();
  const playing = getLessonPlayer(lab).exercise?.playing ?? null;
  if (playing) makeOrOffer(lab, playing, { target, at }, how);
}
