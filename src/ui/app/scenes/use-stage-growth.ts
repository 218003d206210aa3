import { useLayoutEffect, type RefObject } from "react";
import { useStore } from "zustand";
import { namesAt } from "../../../worker/messages/names.ts";
import { usePage } from "../../components/lab-context.ts";
import { useLessonPlayer } from "../../features/scenes/use-lesson-player.ts";
import { stagedManifest } from "../scene-filter.ts";
import { SCENE_INSETS } from "../show-canvas.ts";
import { extraHeight } from "./extra-height.ts";

/** The height that the pane below the stage keeps, in px. Answers and an exercise's tools need more than narration. */
const MIN_PANE_HEIGHT = { reading: 88, acting: 160 };
/** With more nodes than this, a scene is about the crowd, and no phone has room for their insides. */
const MAX_NODES = 13;

/**
 * On a phone, lets the stage take height from the text below it if the nodes would otherwise lose their insides. It
 * sets the CSS variable `--growth` on the `main` element around the canvas in `ref`, and only while `on` is true.
 */
export function useStageGrowth(ref: RefObject<HTMLElement | null>, on: boolean): void {
  const staged = usePage((page) => page.staged);
  const manifest = usePage((page) => page.manifest);
  const level = usePage((page) => page.level);
  const { state } = useLessonPlayer();
  const runs = useStore(state, ({ second }) => (second ? 2 : 1));
  const reserved = useStore(state, ({ lesson, scene, part, exercise }) =>
    !exercise && lesson?.scenes[scene]?.parts[part]?.type === "beat"
      ? MIN_PANE_HEIGHT.reading
      : MIN_PANE_HEIGHT.acting,
  );
  useLayoutEffect(() => {
    const canvas = ref.current;
    const main = canvas?.closest("main");
    const pane = main?.parentElement!.querySelector<HTMLElement>(":scope > aside");
    if (!main || !canvas || !pane || !on || !staged || !manifest) return;
    const { nodes } = stagedManifest(manifest, staged);
    // A figure can cover the canvas, and a hash ring has a layout of its own.
    const covered = staged.shows !== null || (runs > 1 && staged.board);
    if (covered || manifest.hashRing !== undefined || nodes.length > MAX_NODES) return;
    const options = { nameOf: namesAt(manifest, level)?.nameOf, insets: SCENE_INSETS };
    const reset = (): void => void main.style.removeProperty("--growth");
    // Growing only moves height from the pane to the canvas, so it doesn't change this.
    const room = (): string =>
      `${canvas.clientWidth} ${runs * canvas.clientHeight + pane.offsetHeight}`;
    let fitted = "";
    const fit = (): void => {
      reset();
      fitted = room();
      const size = { width: canvas.clientWidth, height: canvas.clientHeight };
      const most = (pane.offsetHeight - reserved) / runs;
      const growth = runs * extraHeight(nodes, size, most, options);
      // Setting the variable restyles everything on the stage, even if the value is zero.
      if (growth > 0) main.style.setProperty("--growth", `${growth}px`);
    };
    fit();
    // A longer caption or a key figure changes the room. Resizing inside the observer's callback would be an error.
    let frame = 0;
    const observer = new ResizeObserver(() => {
      cancelAnimationFrame(frame);
      if (room() !== fitted) frame = requestAnimationFrame(fit);
    });
    observer.observe(canvas);
    observer.observe(pane);
    return () => {
      observer.disconnect();
      cancelAnimationFrame(frame);
      reset();
    };
  }, [ref, on, staged, manifest, level, runs, reserved]);
}
