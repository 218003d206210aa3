import { useStore } from "zustand";
import { useRun } from "../../components/lab-context.ts";
import { useLessonPlayer } from "./use-lesson-player.ts";

/** Returns whether the attempt at the open exercise has run out of time or has been rejected. */
export function useHasFailed(): boolean {
  const { lesson, scene, exercise } = useStore(useLessonPlayer().state);
  const ends = lesson?.scenes[scene]?.turn?.ends ?? Infinity;
  const isLate = useRun(({ time }) => time > ends);
  return !exercise?.status?.met && (isLate || exercise?.status?.rejected === true);
}
