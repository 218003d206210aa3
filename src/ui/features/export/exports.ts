import type { Lab } from "../../store/lab.ts";
import type { TraceFormat } from "../../../worker/messages/index.ts";
import { save } from "../files/save.ts";

/** One entry in the export menu. */
export interface Export {
  readonly id: string;
  readonly label: string;
  /** A short description for the menu. */
  readonly help: string;
  /**
   * Saves the file.
   *
   * @throws Error with a user-facing message if the export fails
   */
  run(lab: Lab): Promise<void>;
}

/** All export formats except video, which `ClipButton` records in real time. */
export const EXPORTS: readonly Export[] = [
  {
    id: "png",
    label: "Image (PNG)",
    help: "High resolution, with the caption and legend",
    run: (lab) => saveSlide(lab, "png"),
  },
  {
    id: "svg",
    label: "Image (SVG)",
    help: "The same image in vector format, for print",
    run: (lab) => saveSlide(lab, "svg"),
  },
  {
    id: "trace",
    label: "Trace (JSONL)",
    help: "Every event so far, in a file that Netsplit can reopen",
    run: (lab) => saveTrace(lab, "trace", "jsonl"),
  },
  {
    id: "shiviz",
    label: "Trace (ShiViz)",
    help: "A log with vector clocks, in ShiViz’s default format",
    run: (lab) => saveTrace(lab, "shiviz", "shiviz.log"),
  },
];

/** Runs an export and reports the result in a toast. */
export function exportNow(lab: Lab, format: Export): void {
  format.run(lab).then(
    () => lab.notifications.toast(`${format.label} saved.`),
    (error: unknown) =>
      lab.notifications.toast(error instanceof Error ? error.message : String(error), "wrong"),
  );
}

/** Returns a file name with the lesson, seed, and playhead time, such as `raft-election-7-at-3.412s.png`. */
export function exportFileName(lab: Lab, extension: string): string {
  const { lesson, seed } = lab.page.getState();
  const at = Number((lab.live.getState().time / 1_000_000).toFixed(3));
  return `${lesson ?? "netsplit"}-${seed}-at-${at}s.${extension}`;
}

async function saveTrace(lab: Lab, as: TraceFormat, extension: string): Promise<void> {
  save(exportFileName(lab, extension), await lab.queries.exportRun(as));
}

async function saveSlide(lab: Lab, format: "png" | "svg"): Promise<void> {
  const { renderSlide } = await import("./slide.tsx");
  save(exportFileName(lab, format), await renderSlide(lab, format));
}
