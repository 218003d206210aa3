import { useEffect, useRef } from "react";
import { useStore } from "zustand";
import { useLab, usePage } from "../../components/lab-context.ts";
import { ShownFigure } from "../../features/scenes/figures/Figures.tsx";
import { NodePeek } from "../../features/scenes/NodePeek.tsx";
import { actionsFor } from "../../store/menu-actions.ts";
import type { Lab } from "../../store/lab.ts";
import { getLessonPlayer } from "../../store/lesson-player.ts";
import type { Target } from "../../store/target.ts";
import styles from "../App.module.css";
import { LazyCanvasMenu } from "../LazyCanvasMenu.tsx";
import { showCanvas } from "../show-canvas.ts";

/** A scene's canvas. A click inspects its target, or applies the exercise's tool during an exercise. */
export function SceneCanvas() {
  const lab = useLab();
  // An exercise needs the whole canvas, so the node details appear beside it instead.
  const turn = useStore(getLessonPlayer(lab).state, (player) => player.exercise !== null);
  // The canvas is hidden when a figure replaces it.
  const hidden = usePage((page) => (page.staged?.shows ?? null) !== null);
  const container = useRef<HTMLDivElement>(null);
  useEffect(() => {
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
        select: (target) => press(lab, target, pressed),
        point: (target) => lab.selection.point(target),
        // A paused beat or exercise continues only when the learner says so.
        hold() {
          lab.playbackControls.pause();
          return () => undefined;
        },
        menu: (target, at) => lab.selection.openMenu(target, at),
      },
    );
    const unregister = lab.registerCanvasImage(stage);
    return () => {
      element.removeEventListener("pointerdown", watch, true);
      unregister();
      unmount();
    };
  }, [lab]);
  return (
    <>
      <div ref={container} className={styles.canvas} inert={hidden} />
      <ShownFigure />
      {!turn && <NodePeek acts />}
      <LazyCanvasMenu />
    </>
  );
}

/** Handles a click. During an exercise, it performs the only allowed action, or opens a menu if there are several. */
function press(lab: Lab, target: Target | null, at: { readonly x: number; readonly y: number }) {
  const tools = getLessonPlayer(lab).tools;
  const { manifest } = lab.page.getState();
  if (!tools || !target || !manifest) return lab.page.setState({ selected: target });
  // Skip “reset,” so that clicking a link doesn't undo a value set beside the canvas. Skip “wipe,” so that a restart
  // keeps the disk.
  const actions = actionsFor(target, lab.live.getState(), manifest).filter(
    ({ type, line }) =>
      type !== "reset" &&
      type !== "wipe" &&
      (type !== "send" || tools.includes("fire to")) &&
      (type !== "stall" || target.type === "link") &&
      tools.some((tool) => line.startsWith(tool.split(" ")[0]!)),
  );
  const [first, ...more] = actions;
  if (!first) lab.page.setState({ selected: target });
  // A link's first action applies to both directions.
  else if (more.length === 0 || target.type === "link")
    void lab.interventions.tryIntervene(first.line);
  else lab.selection.openMenu(target, at);
}
