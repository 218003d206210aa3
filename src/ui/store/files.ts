/**
 * Files from elsewhere: scripts, recordings, traces, texts with a link in them. They come from strangers, so each is
 * measured before it is read, read as text, and never as anything but data.
 */
import { isOtlp, isRecordingFile } from "../../recordings/kinds.ts";
import { readAddress } from "./routes.ts";
import { LinkError, unpack } from "./link.ts";
import { freshScript } from "./scripts.ts";

/** Largest file that is read whole, in bytes. Of a trace only its first line counts, however long the rest is. */
export const MAX_FILE = 5 * 1024 * 1024;
/** As much of any file is read first, in bytes: a trace's header is in it. */
const HEAD = 512 * 1024;

const expected = (): string =>
  "Netsplit opens scripts (which start with a line like “scenario cap”), recordings, its own exported traces, ShiViz logs, OpenTelemetry spans in JSON, and text files that contain a Netsplit link.";

/** Why a file was not opened, in one or two sentences. */
export class FileError extends Error {
  override readonly name = "FileError";
}

/** What a file holds. */
export interface Found {
  readonly script: string;
  /** What is different from what this page writes itself; null when nothing is. */
  readonly note: string | null;
}

/** Finds the script in a file. @throws FileError */
export async function scriptIn(file: Blob): Promise<Found> {
  if (file.size === 0) throw new FileError(`This file is empty. ${expected()}`);
  const head = withoutMark(await file.slice(0, HEAD).text());
  if (/^\s*\{/.test(head) && !isRecordingFile(head) && !isOtlp(head)) return scriptOfTrace(head);
  if (file.size > MAX_FILE) {
    throw new FileError(
      `This file is ${megabytes(file.size)}, which is over the ${megabytes(MAX_FILE)} limit for scripts and links.`,
    );
  }
  const text = file.size > HEAD ? withoutMark(await file.text()) : head;
  if (isScript(text)) return { script: text, note: null };
  const recording = await recordingIn(text);
  if (recording !== null) return { script: recording, note: null };
  const linked = await scriptOfLink(text);
  if (linked !== null) return { script: linked, note: null };
  throw unknown();
}

/** Another program's trace as a recording that stands at its end; null when the text is none. */
async function recordingIn(text: string): Promise<string | null> {
  const { recordingOfTrace, RecordingError } = await import("../../recordings/traces.ts");
  try {
    return recordingOfTrace(text);
  } catch (error) {
    if (!(error instanceof RecordingError)) throw error;
    throw new FileError(`Couldn’t open this trace: ${error.message}.`);
  }
}

function unknown(): FileError {
  return new FileError(`This file type isn’t supported. ${expected()}`);
}

/** The script in a trace's header, its first line: `{"netsplit":"trace","version":1,"script":"…"}`. */
function scriptOfTrace(head: string): Found {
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
  if (netsplit !== "trace") throw unknown();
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

/** Whether the first line that says something names a scenario, or begins a recording. */
function isScript(text: string): boolean {
  const first = /^\s*(?:#[^\n]*\n\s*)*(\S+)/.exec(text);
  return first?.[1] === "scenario" || isRecordingFile(text);
}

const LINK = /#\/[\w-]+\?[^\s"'<>)\]]+/g;
/** More links than this are not looked at. */
const MAX_LINKS = 20;

/** The script of the first link in a text that names a run or a seed; null when there is none. */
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

/** Without the mark that some editors put before a text. */
function withoutMark(text: string): string {
  return text.replace(/^\uFEFF/, "");
}

function megabytes(bytes: number): string {
  return `${(bytes / (1024 * 1024)).toFixed(bytes % (1024 * 1024) === 0 ? 0 : 1)} MB`;
}

/** How a run's script is called when it is saved. */
export function scriptName(lesson: string, seed: number): string {
  return `${lesson}-seed${seed}.netsplit`;
}
