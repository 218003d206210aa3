import { useEffect, useLayoutEffect, useRef } from "react";
import { useStore } from "zustand";
import type { CanvasView } from "../../canvas/scene.ts";
import { useInPhase, useLab, usePage } from "../../components/lab-context.ts";
import { NodePeek } from "../../features/scenes/NodePeek.tsx";
import { RunStage } from "../../features/scenes/RunStage.tsx";
import { RunTitle } from "../../features/scenes/RunTitle.tsx";
import twoRuns from "../../features/scenes/TwoRuns.module.css";
import { ComparisonCanvas } from "../ComparisonCanvas.tsx";
import { getLessonPlayer } from "../../store/lesson-player.ts";
import styles from "../App.module.css";
import { LazyCanvasMenu } from "../LazyCanvasMenu.tsx";
import { showCanvas } from "../show-canvas.ts";
import { useStageGrowth } from "./use-stage-growth.ts";

export { preloadParts } from "../../canvas/kit/lazy-parts.ts";
export { CanvasNotes } from "./CanvasNotes.tsx";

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
    view.current?.refresh();
    return () => view.current?.refresh();
  }, [turn]);
  // Mounting before the paint lets the canvas draw in the same frame as the page around it.
  useLayoutEffect(() => {
    const element = container.current;
    if (!element) return;
    const player = getLessonPlayer(lab);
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
          if (target && player.exercise?.playing)
            player.exercise.offerMoves({ target, at: pressed }, "click");
          else lab.page.setState({ selected: target });
        },
        point: (target) => lab.selection.point(target),
        // Pause without resuming afterward. In a lesson, playback continues only when the learner asks for it.
        hold() {
          lab.playbackControls.pause();
          return () => undefined;
        },
        menu(target, at) {
          if (player.exercise?.playing) player.exercise.offerMoves({ target, at }, "menu");
          else if (!player.state.getState().challenge) lab.selection.openMenu(target, at);
        },
        describeSelection: (target) => player.exercise?.describeClick(target) ?? null,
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
