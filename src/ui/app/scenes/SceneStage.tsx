import { useEffect, useRef } from "react";
import { useStore } from "zustand";
import { useLab, usePage } from "../../components/lab-context.ts";
import { ShownFigure } from "../../features/scenes/figures/Figures.tsx";
import { NodePeek } from "../../features/scenes/NodePeek.tsx";
import { actionsFor } from "../../store/menu-actions.ts";
import type { Lab } from "../../store/lab.ts";
import { readingOf } from "../../store/lesson-player.ts";
import type { Target } from "../../store/target.ts";
import styles from "../App.module.css";
import { MenuOnStage } from "../MenuOnStage.tsx";
import { showStage } from "../show-stage.ts";

/** The stage of a scene. A press on something looks inside it; in one's own turn it uses the turn's tool. */
export function SceneStage() {
  const lab = useLab();
  // In one's own turn it stands beside the stage: there the whole stage is in use.
  const turn = useStore(readingOf(lab).state, (reading) => reading.turn !== null);
  // A figure stands in its place.
  const hidden = usePage((page) => (page.staged?.shows ?? null) !== null);
  const place = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = place.current;
    if (!element) return;
    let pressed = { x: 0, y: 0 };
    const watch = ({ clientX, clientY }: PointerEvent): void => {
      pressed = { x: clientX, y: clientY };
    };
    element.addEventListener("pointerdown", watch, true);
    const { stage, quit } = showStage(
      element,
      lab,
      { live: lab.live, manifest: () => lab.page.getState().manifest },
      {
        act: (text) => void lab.interventions.tryTo(text),
        select: (target) => press(lab, target, pressed),
        point: (target) => lab.selection.point(target),
        // A paused beat or exercise continues only when the reader says so.
        hold() {
          lab.transport.pause();
          return () => undefined;
        },
        menu: (target, at) => lab.selection.openMenu(target, at),
      },
    );
    const withdraw = lab.offerPicture(stage);
    return () => {
      element.removeEventListener("pointerdown", watch, true);
      withdraw();
      quit();
    };
  }, [lab]);
  return (
    <>
      <div ref={place} className={styles.stage} inert={hidden} />
      <ShownFigure />
      {!turn && <NodePeek acts />}
      <MenuOnStage />
    </>
  );
}

/** In one's own turn: does the one thing that is allowed here, or lets choose among several. */
function press(lab: Lab, target: Target | null, at: { readonly x: number; readonly y: number }) {
  const tools = readingOf(lab).tools;
  const { manifest } = lab.page.getState();
  if (!tools || !target || !manifest) return lab.page.setState({ selected: target });
  // An amount is set beside the stage: a second press on its link must not take it back. “Restart” keeps the disk.
  const acts = actionsFor(target, lab.live.getState(), manifest).filter(
    ({ type, line }) =>
      type !== "reset" &&
      type !== "wipe" &&
      (type !== "send" || tools.includes("fire to")) &&
      (type !== "stall" || target.type === "link") &&
      tools.some((tool) => line.startsWith(tool.split(" ")[0]!)),
  );
  const [first, ...more] = acts;
  if (!first) lab.page.setState({ selected: target });
  // A link's first act concerns both directions.
  else if (more.length === 0 || target.type === "link") void lab.interventions.tryTo(first.line);
  else lab.selection.openMenu(target, at);
}
