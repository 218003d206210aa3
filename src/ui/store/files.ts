/**
 * Opens files that the user provides: scripts, recordings, traces, and text that contains a link. The files are
 * untrusted, so each one's size is checked before it is read, and its contents are only ever treated as data.
 */
import { isOtlp, isRecordingFile } from "../../recordings/detect-format.ts";
import { readAddress } from "./routes.ts";
import { LinkError, unpack } from "./link.ts";
import { freshScript } from "./scripts.ts";

/**
 * The largest file that is read in full, in bytes. A Netsplit trace can be larger, because only its first line is used.
 */
export const MAX_FILE = 5 * 1024 * 1024;
/** How many bytes of a file are read first. This is enough for a trace's header. */
const HEAD = 512 * 1024;

const expected = (): string =>
  "Netsplit opens scripts (which start with a line like “scenario cap”), recordings, its own exported traces, ShiViz logs, OpenTelemetry spans in JSON, and text files that contain a Netsplit link.";

/** Explains to the user why a file couldn't be opened. */
export class FileError extends Error {
  override readonly name = "FileError";
}

/** The script that was found in a file. */
export interface ExtractedScript {
  readonly script: string;
  /** A warning that the file uses a different version of the file format, or null. */
  readonly note: string | null;
}

/**
 * Extracts the script from a file.
 *
 * @throws FileError if the file is empty, too large, damaged, or of an unsupported type.
 */
export async function extractScript(file: Blob): Promise<ExtractedScript> {
  if (file.size === 0) throw new FileError(`This file is empty. ${expected()}`);
  const head = stripByteOrderMark(await file.slice(0, HEAD).text());
  if (/^\s*\{/.test(head) && !isRecordingFile(head) && !isOtlp(head)) return scriptOfTrace(head);
  if (file.size > MAX_FILE) {
    throw new FileError(
      `This file is ${megabytes(file.size)}, which is over the ${megabytes(MAX_FILE)} limit for scripts and links.`,
    );
  }
  const text = file.size > HEAD ? stripByteOrderMark(await file.text()) : head;
  if (isScript(text)) return { script: text, note: null };
  const recording = await convertTrace(text);
  if (recording !== null) return { script: recording, note: null };
  const linked = await scriptOfLink(text);
  if (linked !== null) return { script: linked, note: null };
  throw unsupportedFileError();
}

/**
 * Converts a trace from another program to a Netsplit recording. The recording opens at its end. Returns null if the
 * text isn't a trace.
 */
async function convertTrace(text: string): Promise<string | null> {
  const { recordingOfTrace, RecordingError } = await import("../../recordings/traces.ts");
  try {
    return recordingOfTrace(text);
  } catch (error) {
    if (!(error instanceof RecordingError)) throw error;
    throw new FileError(`Couldn’t open this trace: ${error.message}.`);
  }
}

function unsupportedFileError(): FileError {
  return new FileError(`This file type isn’t supported. ${expected()}`);
}

/** Extracts the script from a trace's first line: `{"netsplit":"trace","version":1,"script":"…"}`. */
function scriptOfTrace(head: string): ExtractedScript {
  const [line = ""] = head.trimStart().split(/\r?\n/, 1);
  let header: unknown;
  try {
    header = JSON.parse(line);
  } catch {
    throw new FileError(
      `This file looks like a trace, but its first line is invalid. ${expected()}`,
    );
  }
  const { netsplit, version, script } = header as Record<string, unknown>;
  if (netsplit !== "trace") throw unsupportedFileError();
  if (typeof script !== "string" || !isScript(script)) {
    throw new FileError("This trace can’t be replayed because its first line has no script.");
  }
  if (version === 1) return { script, note: null };
  const format = JSON.stringify(version)?.slice(0, 40) ?? "none";
  return {
    script,
    note: `This trace uses format ${format}, but this version of Netsplit uses format 1. The run is replayed from its script, and its events are ignored.`,
  };
}

/** Returns whether the text is a recording, or starts with a `scenario` line after any comments and blank lines. */
function isScript(text: string): boolean {
  const first = /^\s*(?:#[^\n]*\n\s*)*(\S+)/.exec(text);
  return first?.[1] === "scenario" || isRecordingFile(text);
}

const LINK = /#\/[\w-]+\?[^\s"'<>)\]]+/g;
/** The most links to examine in one file. */
const MAX_LINKS = 20;

/**
 * Finds the first Netsplit link in the text that has a `run` or `seed` parameter, and returns the script for that run.
 * Returns null if there is no such link.
 */
async function scriptOfLink(text: string): Promise<string | null> {
  const links = text.match(LINK)?.slice(0, MAX_LINKS) ?? [];
  for (const link of links) {
    const { lesson, run, seed } = readAddress(link.replaceAll("&amp;", "&"));
    if (lesson === null) continue;
    if (run !== null) return unpacked(run);
    if (seed !== null) return freshScript(lesson, seed, null, null);
  }
  return null;
}

async function unpacked(run: string): Promise<string> {
  try {
    return await unpack(run);
  } catch (error) {
    throw error instanceof LinkError ? new FileError(error.message) : error;
  }
}

/** Removes the byte order mark that some editors put at the start of a file. */
function stripByteOrderMark(text: string): string {
  return text.replace(/^\uFEFF/, "");
}

function megabytes(bytes: number): string {
  return `${(bytes / (1024 * 1024)).toFixed(bytes % (1024 * 1024) === 0 ? 0 : 1)} MB`;
}

/** Returns the file name for a saved script. */
export function scriptName(lesson: string, seed: number): string {
  return `${lesson}-seed${seed}.netsplit`;
}
