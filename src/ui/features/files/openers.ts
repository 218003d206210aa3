/** What the page does with each kind of file in `files/kinds.ts`. Each opener loads its own code. */
import type { FileKindId } from "../../../files/kinds.ts";
import { navigate } from "../../components/address.ts";
import { FileError } from "../../store/file-error.ts";
import { extractScript } from "../../store/files.ts";
import type { Lab } from "../../store/lab.ts";
import type { PendingOpen } from "../../store/load-run.ts";
import { openedHistory } from "../../store/opened-history.ts";
import { formatRejection } from "../../store/rejection.ts";
import { CHECK, linkToTeach } from "../../store/routes.ts";
import { throwIfLeft } from "../../store/throw-if-left.ts";

/**
 * Opens one file, or several if their kind combines. The files are already decompressed, but their size is unchecked.
 * `pending` began when the user chose the files.
 * @throws FileError with a sentence for a toast.
 */
type Opener = (lab: Lab, files: readonly File[], pending: PendingOpen) => Promise<void>;

export const OPENERS: Readonly<Record<FileKindId, Opener>> = {
  program: async (lab, files, pending) =>
    (await import("../workshop/program-io.ts")).openProgram(lab, files, pending),
  lesson: async (_, [file], pending) => {
    const { addressOfLessonFile } = await import("../../store/custom-lessons/open.ts");
    const address = await addressOfLessonFile(file!);
    throwIfLeft(pending);
    navigate(address);
  },
  recording: openRun,
  export: openRun,
  lecture: async (_, [file], pending) => {
    await (await import("../../store/lectures/file.ts")).openLectureFile(file!, pending);
    navigate(linkToTeach("lectures"));
  },
  progress: async (lab, [file]) =>
    lab.notifications.toast(
      await (await import("../home/import-progress.ts")).importProgress(file!),
    ),
  submission: async (lab, files, pending) =>
    (await import("../assignments/open-files.ts")).gradeFiles(lab, files, pending),
  assignment: async (lab, [file], pending) =>
    (await import("../assignments/open-files.ts")).openAssignmentFile(lab, file!, pending),
  script: openRun,
  spans: openTrace,
  history: openHistory,
  clocks: openTrace,
  link: openRun,
  diagram: openDiagram,
};

async function openRun(lab: Lab, [file]: readonly File[], pending: PendingOpen): Promise<void> {
  const { script, note } = await extractScript(file!);
  const rejection = await pending.open({ script });
  if (rejection) throw new FileError(`Couldn’t open ${file!.name}. ${formatRejection(rejection)}`);
  lab.notifications.toast(`Opened ${file!.name}.`);
  if (note !== null) lab.page.setState({ notice: note });
}

async function openTrace(lab: Lab, files: readonly File[], pending: PendingOpen): Promise<void> {
  await (await import("../../store/imported-traces.ts")).openTraceFiles(lab, files, pending);
}

async function openHistory(lab: Lab, files: readonly File[]): Promise<void> {
  openedHistory.setState(files, true);
  if (lab.page.getState().route.type !== "check") navigate(`#/${CHECK}`);
}

async function openDiagram(lab: Lab, [file]: readonly File[]): Promise<void> {
  lab.overlays.setOverlay("mermaid");
  // If this code can't be loaded, neither can the dialog, which reports the failure.
  const importer = await import("../sandbox/mermaid/importer.ts").catch(() => null);
  await importer?.reviewFile(file!);
}
