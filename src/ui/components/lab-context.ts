import { createContext, useContext } from "react";
import { useStore } from "zustand";
import type { Lab } from "../store/lab.ts";
import type { Page } from "../store/page.ts";
import type { Phase } from "../store/playback.ts";
import type { Run } from "../store/run.ts";
import { wordingFor, type Wording } from "../../worker/messages/level.ts";
import type { RecordingFacts } from "../../worker/messages/manifest.ts";

/** The laboratory that the panels around here show. */
export const LabContext = createContext<Lab | null>(null);

export function useLab(): Lab {
  const lab = useContext(LabContext);
  if (!lab) throw new Error("A panel stands outside a LabContext.");
  return lab;
}

/** A part of the page's state. The selector must answer the same object while nothing changed. */
export function usePage<T>(select: (page: Page) => T): T {
  return useStore(useLab().page, select);
}

/** A part of the run as panels see it: a few times a second while it plays, at once when it is paused. */
export function useRun<T>(select: (run: Run) => T): T {
  return useStore(useLab().page, (page) => select(page.shown));
}

/** How far the page is with playing the lesson. */
export function usePhase(): Phase {
  return useStore(useLab().playback.store, (state) => state.phase);
}

/** Whether the page is in one of these phases. Unlike `usePhase`, it draws the panel anew only when the answer changes. */
export function useInPhase(...phases: readonly Phase[]): boolean {
  return useStore(useLab().playback.store, ({ phase }) => phases.includes(phase));
}

/** What is known of the open recording; undefined while a simulation is open. */
export function useRecording(): RecordingFacts | undefined {
  return usePage((page) => page.manifest?.recording);
}

/** Returns which of a sentence's two wordings the reader's level calls for. */
export function useWording(): Wording {
  return usePage((page) => wordingFor(page.level));
}
