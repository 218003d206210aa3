/** A mistake in the command line or its input. The CLI prints the message and exits with code 2. */
export class UsageError extends Error {
  override readonly name = "UsageError";
}

/** Runs a file operation. @throws UsageError "cannot <description>: <reason>" if it fails. */
export function tryTo<T>(description: string, operation: () => T): T {
  try {
    return operation();
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new UsageError(`cannot ${description}: ${reason}`);
  }
}
