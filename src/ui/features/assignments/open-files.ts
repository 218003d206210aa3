/** Opens assignments and submissions that were dropped on the page. */
import { ASSIGNMENT } from "../../../course/assignments/assignment.ts";
import { parseDocument } from "../../../course/documents.ts";
import { navigate } from "../../components/address.ts";
import { saveAssignment } from "../../store/assignments/drafts.ts";
import { getGrader } from "../../store/assignments/grader.ts";
import { linkToAssignment } from "../../store/assignments/links.ts";
import { FileError } from "../../store/file-error.ts";
import type { Lab } from "../../store/lab.ts";
import type { PendingOpen } from "../../store/load-run.ts";
import { errorText } from "../../store/rejection.ts";
import { linkToTeach } from "../../store/routes.ts";
import { throwIfLeft } from "../../store/throw-if-left.ts";

/** On the Teach page, the file becomes one of the instructor's assignments. Elsewhere, it opens as students see it. */
export async function openAssignmentFile(
  lab: Lab,
  file: File,
  pending: PendingOpen,
): Promise<void> {
  try {
    const assignment = parseDocument(ASSIGNMENT, await file.slice(0, 1_000_000).text());
    const link =
      lab.page.getState().route.type === "teach" ? null : await linkToAssignment(assignment);
    throwIfLeft(pending);
    if (link !== null) return navigate(link);
    saveAssignment(assignment);
    navigate(`${linkToTeach("assignments")}?opened=${Date.now()}`);
  } catch (error) {
    throw new FileError(errorText(error));
  }
}

export async function gradeFiles(
  lab: Lab,
  files: readonly File[],
  pending: PendingOpen,
): Promise<void> {
  throwIfLeft(pending);
  navigate(linkToTeach("grading"));
  await getGrader(lab).addFiles(files);
}
