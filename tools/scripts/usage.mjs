/** Usage errors for all scripts: a one-line message on standard error, and exit code 2. */
import { parseArgs } from "node:util";

/**
 * Prints a usage error and exits with code 2.
 * @param {string} message
 * @returns {never}
 */
export function badUsage(message) {
  console.error(message);
  process.exit(2);
}

/**
 * Parses the command-line options, each of which takes a value. Exits with code 2 if they're invalid.
 * @template {string} Name
 * @param {readonly Name[]} names
 * @param {string} usage The usage text to print after an error.
 * @returns {Partial<Record<Name, string>>}
 */
export function readOptions(names, usage) {
  const options = Object.fromEntries(
    names.map((name) => [name, { type: /** @type {const} */ ("string") }]),
  );
  try {
    return /** @type {Partial<Record<Name, string>>} */ (parseArgs({ options }).values);
  } catch (error) {
    const [message] = String(error instanceof Error ? error.message : error).split(". ");
    return badUsage(`${message}. ${usage}`);
  }
}
