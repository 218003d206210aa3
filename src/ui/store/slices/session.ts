import type { TitledLesson } from "../../../lessons/catalog/titles.ts";
import type { Manifest } from "../../../worker/messages/manifest.ts";
import type { Progress } from "../../../worker/messages/index.ts";
import { emptyRun, type Run } from "../run.ts";

/** The open lesson and its run. */
export interface SessionSlice {
  /** The ID of the open lesson, or of the one that was requested last. */
  readonly lesson: string | null;
  readonly lessonMeta: TitledLesson | null;
  readonly manifest: Manifest | null;
  readonly seed: number;
  /** A counter that goes up whenever a lesson or a run is opened. */
  readonly opened: number;
  /** The value of `opened` for the last run that the lab took over from a scene, or null if there was none. */
  readonly continued: number | null;
  /** The run as the panels see it: at most 200 ms old while it plays, and exact while it is paused. */
  readonly shown: Run;
  /** The progress of a long seek, or null if none is running. */
  readonly progress: Progress | null;
}

export function initialSession(): SessionSlice {
  return {
    lesson: null,
    lessonMeta: null,
    manifest: null,
    seed: 1,
    opened: 0,
    continued: null,
    shown: emptyRun(),
    progress: null,
  };
}
