/** Opens other programs' traces as recordings, and remembers a file's other traces so that the user can switch. */
import { createStore } from "zustand/vanilla";
import type { ImportedTrace } from "../../recordings/traces.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import { FileError } from "./file-error.ts";
import type { Lab } from "./lab.ts";
import type { PendingOpen } from "./load-run.ts";
import { formatRejection } from "./rejection.ts";
import { throwIfLeft } from "./throw-if-left.ts";

interface Import {
  /** What to call the files: a name, or a count. */
  readonly name: string;
  readonly traces: readonly ImportedTrace[];
}

interface ImportedTracesState {
  /** What the dialog lists. */
  readonly offered: Import | null;
  /** The trace that was opened last. It's still on the screen if the page has this manifest. */
  readonly shown: {
    readonly from: Import;
    readonly trace: ImportedTrace;
    readonly manifest: Manifest | null;
  } | null;
}

export const importedTraces = createStore<ImportedTracesState>(() => ({
  offered: null,
  shown: null,
}));

/** Opens files that together hold spans or a log with vector clocks. If they hold several traces, it asks which. @throws FileError */
export async function openTraceFiles(
  lab: Lab,
  files: readonly File[],
  pending: PendingOpen,
): Promise<void> {
  const name = files.length === 1 ? files[0]!.name : `${files.length} files`;
  const { importTraces, MAX_TRACE_BYTES } = await import("../../recordings/traces.ts");
  const bytes = files.reduce((sum, { size }) => sum + size, 0);
  if (bytes > MAX_TRACE_BYTES)
    throw new FileError(
      `Couldn’t open ${name}: ${Math.ceil(bytes / 1_000_000)} MB is over the ${MAX_TRACE_BYTES / 1_000_000} MB limit for traces.`,
    );
  const texts = await Promise.all(
    files.map(async (file) => ({ name: file.name, text: await file.text() })),
  );
  throwIfLeft(pending);
  const from = { name, traces: explaining(name, () => importTraces(texts)) };
  if (from.traces.length === 1) return showTrace(lab, from, from.traces[0]!);
  offerTraces(lab, from);
}

export function offerTraces(lab: Lab, offered: Import): void {
  importedTraces.setState({ offered });
  lab.overlays.setOverlay("traces");
}

/** Opens one trace. A notice stays on the screen if anything was skipped or moved. @throws FileError */
export async function showTrace(lab: Lab, from: Import, trace: ImportedTrace): Promise<void> {
  const { script, caveats } = explaining(from.name, trace.open);
  const rejection = await lab.loader.open({ script });
  if (rejection) throw new FileError(`Couldn’t open ${from.name}. ${formatRejection(rejection)}`);
  importedTraces.setState({ shown: { from, trace, manifest: lab.page.getState().manifest } });
  if (caveats.length > 0) lab.page.setState({ notice: caveats.join(" ") });
  if (from.traces.length === 1) lab.notifications.toast(`Opened ${from.name}.`);
}

function explaining<T>(name: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    // The error is matched by name, so that the importers load only when a file needs them.
    if (!(error instanceof Error && error.name === "RecordingError")) throw error;
    throw new FileError(`Couldn’t open ${name}: ${error.message}.`);
  }
}
