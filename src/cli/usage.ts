import { getSystemErrorMap } from "node:util";

/** A mistake in the command line or its input. The CLI prints the message and exits with code 2. */
export class UsageError extends Error {
  override readonly name = "UsageError";
}

/** Runs a file operation. @throws UsageError "cannot <description>: <reason>" if it fails. */
export function tryTo<T>(description: string, operation: () => T): T {
  try {
    return operation();
  } catch (error) {
    const { errno = 0, message } = error as NodeJS.ErrnoException;
    const reason = getSystemErrorMap().get(errno)?.[1] ?? message;
    throw new UsageError(`cannot ${description}: ${reason}`);
  }
}
