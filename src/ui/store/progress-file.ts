/** Exports and imports progress, to move it to another browser or send it to a teacher. */
import * as v from "valibot";
import {
  ACHIEVEMENTS,
  MAX_DONE,
  PROGRESS_ID,
  PROGRESS_VERSION,
  STARS,
  type Done,
} from "./progress.ts";

/** Explains why a file can't be imported, in a sentence for the learner. */
export class ProgressFileError extends Error {}

/** The longest file that can be imported, in characters. Every valid progress file is shorter. */
const MAX_FILE_LENGTH = 1_000_000;

/**
 * Wraps a field's schema to treat a missing field as null. Validation then fails with our message for that field
 * instead of valibot's generic one.
 */
const field = <Schema extends v.GenericSchema>(schema: Schema) =>
  v.optional(v.pipe(v.unknown(), schema), null);

const identifier = (message: string) =>
  field(v.pipe(v.string(message), v.regex(PROGRESS_ID, message)));

const STARS_MESSAGE = `must have 0 to ${STARS} stars.`;

/** The schema for one progress entry. Each error message is appended to a prefix such as "Entry 3". */
const ENTRY = v.object(
  {
    lesson: identifier("has no valid lesson ID in “lesson”."),
    what: field(v.picklist(ACHIEVEMENTS, `needs one of ${ACHIEVEMENTS.join(", ")} in “what”.`)),
    id: identifier("has no valid ID."),
    stars: v.exactOptional(
      v.pipe(
        v.number(STARS_MESSAGE),
        v.integer(STARS_MESSAGE),
        v.minValue(0, STARS_MESSAGE),
        v.maxValue(STARS, STARS_MESSAGE),
      ),
    ),
  },
  "isn’t a valid entry.",
);

const FILE = v.pipe(
  v.unknown(),
  v.check(
    (json) => typeof json === "object" && json !== null && !Array.isArray(json),
    "This progress file doesn’t contain a JSON object.",
  ),
  v.object({
    netsplit: field(
      v.literal(
        "progress",
        "This isn’t a Netsplit progress file. It’s missing “netsplit”: “progress”.",
      ),
    ),
    version: field(
      v.literal(
        PROGRESS_VERSION,
        ({ input }) =>
          `This progress file is version ${abbreviate(input ?? undefined)}, but Netsplit reads version ${PROGRESS_VERSION}.`,
      ),
    ),
    done: field(
      v.pipe(
        v.array(v.unknown(), "This progress file has no “done” list."),
        v.maxLength(
          MAX_DONE,
          ({ received }) =>
            `This progress file has ${received} entries, but the limit is ${MAX_DONE}.`,
        ),
      ),
    ),
  }),
);

/** Formats progress as a JSON file with one entry per line. */
export function formatProgress(done: readonly Done[]): string {
  const head = { netsplit: "progress", version: PROGRESS_VERSION };
  const lines = done.map((entry) => `    ${JSON.stringify(entry)}`);
  return `${JSON.stringify(head).slice(0, -1)},"done":[${lines.length > 0 ? `\n${lines.join(",\n")}\n` : ""}]}\n`;
}

/** Parses a progress file. @throws ProgressFileError that says what is wrong and where. */
export function readProgress(text: string): readonly Done[] {
  if (text.length > MAX_FILE_LENGTH)
    throw new ProgressFileError("This file is too large to be a progress file.");
  const file = v.safeParse(FILE, parseJson(text), { abortEarly: true });
  if (!file.success) throw new ProgressFileError(file.issues[0].message);
  return file.output.done.map((json, index) => {
    const entry = v.safeParse(ENTRY, json, { abortEarly: true });
    if (entry.success) return entry.output;
    throw new ProgressFileError(
      `Entry ${index + 1} in this progress file (${abbreviate(json)}) ${entry.issues[0].message}`,
    );
  });
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    const reason = error instanceof Error ? error.message.replace(/\.$/, "") : "";
    throw new ProgressFileError(`This progress file isn’t valid JSON (${reason}).`);
  }
}

/** Formats a value in at most 60 characters. */
function abbreviate(value: unknown): string {
  const text = JSON.stringify(value) ?? "none";
  return text.length > 60 ? `${text.slice(0, 59)}…` : text;
}
