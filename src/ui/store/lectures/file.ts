import { DocumentError, parseDocument } from "../../../course/documents.ts";
import { LECTURE } from "../../../course/lectures/lecture.ts";
import { FileError } from "../file-error.ts";
import type { PendingOpen } from "../load-run.ts";
import { throwIfLeft } from "../throw-if-left.ts";
import { openDraft } from "./drafts.ts";

/** Makes a lecture file the draft that the builder shows. @throws FileError if the file is damaged or too large, or if the user has left. */
export async function openLectureFile(file: File, pending: PendingOpen): Promise<void> {
  if (file.size > LECTURE.maxLength)
    throw new FileError(`${file.name} is too large. A lecture file can have at most 1 MB.`);
  const text = await file.text();
  throwIfLeft(pending);
  try {
    openDraft(parseDocument(LECTURE, text));
  } catch (error) {
    if (!(error instanceof DocumentError)) throw error;
    throw new FileError(`Couldn’t open ${file.name}. ${error.message}`);
  }
}
