import { FileError, extractScript } from "../../store/files.ts";
import type { Lab } from "../../store/lab.ts";
import { formatRejection } from "../../store/rejection.ts";

/** The file types that the file picker offers by default. */
const ACCEPTED_TYPES = ".netsplit,.txt,.jsonl,.json,.log,.md,.mmd,.mermaid,.html,.eml,text/plain";

const DIAGRAM_NAME = /\.(?:mmd|mermaid)$/i;
const DIAGRAM_START =
  /^[ \t]*(?:```mermaid|(?:flowchart|graph) [A-Z]{2}\b|architecture-beta|C4Co)/m;

/**
 * Opens the run in a file, or the review of a Mermaid diagram. If the file contains neither, keeps the current run and
 * shows an error toast.
 */
export async function openFile(lab: Lab, file: File): Promise<void> {
  try {
    if (DIAGRAM_NAME.test(file.name)) return await openDiagram(lab, file);
    const { script, note } = await extractScript(file);
    const rejection = await lab.loader.open({ script });
    if (rejection === null) {
      lab.notifications.toast(`Opened ${file.name}.`);
      if (note !== null) lab.page.setState({ notice: note });
    } else
      lab.notifications.toast(`Couldn’t open ${file.name}. ${formatRejection(rejection)}`, "wrong");
  } catch (error) {
    if (error instanceof FileError && DIAGRAM_START.test(await file.slice(0, 100_000).text()))
      return openDiagram(lab, file);
    const why = error instanceof FileError ? error.message : "Couldn’t read this file.";
    lab.notifications.toast(why, "wrong");
  }
}

async function openDiagram(lab: Lab, file: File): Promise<void> {
  lab.overlays.setOverlay("mermaid");
  // If this code can't be loaded, neither can the dialog, which reports the failure.
  const importer = await import("../sandbox/mermaid/importer.ts").catch(() => null);
  await importer?.reviewFile(file);
}

/** Shows the file picker and opens the chosen file. */
export function chooseFile(lab: Lab): void {
  const field = document.createElement("input");
  field.type = "file";
  field.accept = ACCEPTED_TYPES;
  // Keep the input in the document while the picker is open. A detached input can be garbage collected before the
  // user picks a file.
  field.hidden = true;
  document.body.append(field);
  field.addEventListener("cancel", () => field.remove());
  field.addEventListener("change", () => {
    field.remove();
    const file = field.files?.[0];
    if (file) void openFile(lab, file);
  });
  field.click();
}
