import { createContext, useContext } from "react";
import { useStore } from "zustand";
import type { Lab } from "../store/lab.ts";
import type { Page } from "../store/page.ts";
import type { Phase } from "../store/playback.ts";
import type { Run } from "../store/run.ts";
import { wordingFor, type Wording } from "../../worker/messages/level.ts";
import type { RecordingFacts } from "../../worker/messages/manifest.ts";

/** Provides the `Lab` object, which holds the app's state and actions, to descendant components. */
export const LabContext = createContext<Lab | null>(null);

export function useLab(): Lab {
  const lab = useContext(LabContext);
  if (!lab) throw new Error("useLab() must be called inside a LabContext.");
  return lab;
}

/** Selects part of the page's state. The selector must return the same object as long as nothing has changed. */
export function usePage<T>(select: (page: Page) => T): T {
  return useStore(useLab().page, select);
}

/** Selects part of the run. It updates a few times per second during playback, and immediately while paused. */
export function useRun<T>(select: (run: Run) => T): T {
  return useStore(useLab().page, (page) => select(page.shown));
}

/** Returns the current playback phase. */
export function usePhase(): Phase {
  return useStore(useLab().playback.store, (state) => state.phase);
}

/** Returns whether playback is in one of these phases. Unlike `usePhase`, it rerenders only when the result changes. */
export function useInPhase(...phases: readonly Phase[]): boolean {
  return useStore(useLab().playback.store, ({ phase }) => phases.includes(phase));
}

/** Returns the open recording's metadata, or undefined if a simulation is open. */
export function useRecording(): RecordingFacts | undefined {
  return usePage((page) => page.manifest?.recording);
}

/** Returns whether the page can trace an event back to its causes. It gets too few of a design's events for that. */
export function useHasCauses(): boolean {
  return usePage((page) => page.manifest?.design === undefined);
}

/** Returns whether to show plain or technical text, based on the explanation level that the user chose. */
export function useWording(): Wording {
  return usePage((page) => wordingFor(page.level));
}
