import { FileError } from "./file-error.ts";
import type { PendingOpen } from "./load-run.ts";
import { ABANDONED } from "./rejection.ts";

/** Stops opening a file before it shows a page or a dialog. @throws FileError if the user has left since choosing it. */
export function throwIfLeft(pending: PendingOpen): void {
  if (pending.hasLeft()) throw new FileError(ABANDONED.why);
}
