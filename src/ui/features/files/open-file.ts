/** The one way in for files on the page. It recognizes each file and passes it to the view for its kind. */
import {
  HEAD_LENGTH,
  identifyFile,
  type FileKind,
  type FileKindId,
  type Unsupported,
} from "../../../files/kinds.ts";
import { FileError } from "../../store/file-error.ts";
import type { Lab } from "../../store/lab.ts";
import type { PendingOpen } from "../../store/load-run.ts";
import { plainFile } from "../../store/plain-file.ts";
import { throwIfLeft } from "../../store/throw-if-left.ts";
import { OPENERS } from "./openers.ts";

interface Identified {
  readonly file: File;
  readonly kind: FileKind | Unsupported;
}

/** The kinds of files that students don't hand in, even by mistake, as they might a script or a program. */
const NEVER_HANDED_IN: ReadonlySet<FileKindId | null> = new Set([
  "spans",
  "clocks",
  "history",
  "recording",
  "lecture",
  "lesson",
]);

/** Opens the first file that Netsplit reads, with the others that belong to it. A toast reports whatever didn't open. */
export async function openFiles(lab: Lab, files: readonly File[]): Promise<void> {
  // A toast about an earlier file would seem to be about these.
  lab.page.setState({ toast: null });
  const pending = lab.loader.beginOpen();
  try {
    // The grader takes every file that comes with a submission, so that it can list the damaged ones.
    const { route } = lab.page.getState();
    if (route.type === "teach" && route.section === "grading" && !(await areForOtherViews(files)))
      return await OPENERS.submission(lab, files, pending);
    // A program's folder can hold thousands of other files, and the Workshop picks the ones that it needs.
    if (files.some(({ name }) => identifyFile(name, "").id === "program"))
      return await OPENERS.program(lab, files, pending);
    await openIdentified(lab, await Promise.all(files.map(identify)), pending);
  } catch (error) {
    const why = error instanceof FileError ? error.message : "Couldn’t read this file.";
    lab.notifications.toast(why, "wrong");
  }
}

async function identify(chosen: File): Promise<Identified> {
  const file = await plainFile(chosen);
  return { file, kind: identifyFile(file.name, await file.slice(0, HEAD_LENGTH).text()) };
}

async function areForOtherViews(files: readonly File[]): Promise<boolean> {
  for (const file of files) {
    const found = await identify(file).catch(() => null);
    if (!found || !NEVER_HANDED_IN.has(found.kind.id)) return false;
  }
  return true;
}

async function openIdentified(
  lab: Lab,
  all: readonly Identified[],
  pending: PendingOpen,
): Promise<void> {
  throwIfLeft(pending);
  if (all.some(({ kind }) => kind.id === "submission"))
    return OPENERS.submission(
      lab,
      all.map(({ file }) => file),
      pending,
    );
  const first = all.find(({ kind }) => kind.id !== null) ?? all[0];
  if (!first) return;
  const { file, kind } = first;
  const isOnChecker = lab.page.getState().route.type === "check";
  if (kind.id === null) {
    if (kind.isNamed) throw new FileError(all.length > 1 ? `${file.name}: ${kind.why}` : kind.why);
    // The checker shows the text and points at the line that it can't read. Elsewhere, the error lists what opens.
    return OPENERS[isOnChecker ? "history" : "script"](lab, [file], pending);
  }
  const together = kind.combines ? all.filter((other) => other.kind === kind) : [first];
  // A recording also has a history, which is what someone on the checker page wants to see.
  const id = isOnChecker && kind.id === "recording" ? "history" : kind.id;
  await OPENERS[id](
    lab,
    together.map((one) => one.file),
    pending,
  );
  const skipped = all.filter((other) => !together.includes(other));
  if (skipped.length > 0) lab.notifications.toast(describeSkipped(skipped), "wrong");
}

function describeSkipped(skipped: readonly Identified[]): string {
  const { file, kind } = skipped[0]!;
  const others = skipped.length > 1 ? ` and ${skipped.length - 1} more` : "";
  const why = kind.id === null ? kind.why : `It’s ${kind.noun}, so open it separately.`;
  return `Skipped ${file.name}${others}. ${why}`;
}
