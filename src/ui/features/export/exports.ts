import type { Lab } from "../../store/lab.ts";
import type { TraceFormat } from "../../../worker/messages/index.ts";
import { save } from "../files/save.ts";

/** A way to take the run elsewhere. */
export interface Export {
  readonly id: string;
  readonly label: string;
  /** What it is good for, in a few words. */
  readonly help: string;
  /** @throws Error with a sentence when it cannot be done */
  run(lab: Lab): Promise<void>;
}

/** Everything that can be saved of a run but clips, which take their time. */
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

/** Does it, and says how it went. */
export function exportNow(lab: Lab, what: Export): void {
  what.run(lab).then(
    () => lab.notifications.toast(`${what.label} saved.`),
    (error: unknown) =>
      lab.notifications.toast(error instanceof Error ? error.message : String(error), "wrong"),
  );
}

/** `raft-election-7-at-3.412s.png`. */
export function nameOf(lab: Lab, extension: string): string {
  const { lesson, seed } = lab.page.getState();
  const at = Number((lab.live.getState().time / 1_000_000).toFixed(3));
  return `${lesson ?? "netsplit"}-${seed}-at-${at}s.${extension}`;
}

async function saveTrace(lab: Lab, as: TraceFormat, extension: string): Promise<void> {
  save(nameOf(lab, extension), await lab.queries.exportRun(as));
}

async function saveSlide(lab: Lab, format: "png" | "svg"): Promise<void> {
  const { slideOf } = await import("./slide.tsx");
  save(nameOf(lab, format), await slideOf(lab, format));
}
