/** Progress as a file: for another browser, another device, or a teacher. */
import { MOST_DONE, PROGRESS_VERSION, whyInvalid, type Done } from "./progress.ts";

/** A file that is no progress, in one sentence. */
export class ProgressFileError extends Error {}

/** Characters; the fullest progress takes less. */
const LONGEST = 1_000_000;

export function printProgress(done: readonly Done[]): string {
  const head = { netsplit: "progress", version: PROGRESS_VERSION };
  const lines = done.map((entry) => `    ${JSON.stringify(entry)}`);
  return `${JSON.stringify(head).slice(0, -1)},"done":[${lines.length > 0 ? `\n${lines.join(",\n")}\n` : ""}]}\n`;
}

/** @throws ProgressFileError naming what is wrong and where */
export function readProgress(text: string): readonly Done[] {
  if (text.length > LONGEST)
    throw new ProgressFileError("This file is too large to be a progress file.");
  const { netsplit, version, done } = asObject(text);
  if (netsplit !== "progress")
    throw new ProgressFileError(
      "This isn’t a Netsplit progress file. It’s missing “netsplit”: “progress”.",
    );
  if (version !== PROGRESS_VERSION)
    throw new ProgressFileError(
      `This progress file is version ${short(version)}, but Netsplit reads version ${PROGRESS_VERSION}.`,
    );
  if (!Array.isArray(done)) throw new ProgressFileError("This progress file has no “done” list.");
  if (done.length > MOST_DONE)
    throw new ProgressFileError(
      `This progress file has ${done.length} entries, but the limit is ${MOST_DONE}.`,
    );
  for (const [at, entry] of done.entries()) {
    const why = whyInvalid(entry, () => `Entry ${at + 1} in this progress file (${short(entry)})`);
    if (why !== null) throw new ProgressFileError(why);
  }
  return done as readonly Done[];
}

function asObject(text: string): Record<string, unknown> {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    const where = error instanceof Error ? error.message.replace(/\.$/, "") : "";
    throw new ProgressFileError(`This progress file isn’t valid JSON (${where}).`);
  }
  if (typeof value !== "object" || value === null || Array.isArray(value))
    throw new ProgressFileError("This progress file doesn’t contain a JSON object.");
  return value as Record<string, unknown>;
}

/** A value in a few characters. */
function short(value: unknown): string {
  const text = JSON.stringify(value) ?? "none";
  return text.length > 60 ? `${text.slice(0, 59)}…` : text;
}
