/** Serializes a run as a recording file. */
import { readRecording } from "../../../src/recordings/read.ts";
import { numeral } from "../../../src/sim/text/plural.ts";
import { MS, SECOND } from "./clock.ts";
import type { Event, Message, Timeline } from "./events.ts";
import { releaseOf, run as runProgram } from "./host.ts";
import { POLLING } from "./lab.ts";
import { thin, type Thinning } from "./messages.ts";
import type { Script } from "./script.ts";

/** The size limit for a recording, in bytes. */
const MAX_BYTES = 100_000;

const CAPTURE =
  "Each server runs in its own network namespace on one Linux machine and keeps its data in memory. " +
  "Messages between servers are captured at a virtual switch, which cuts a link by silently dropping its IP packets. " +
  `If TCP held a message back, its send time comes from the sender’s queue, which is sampled every ${POLLING / MS} ms. ` +
  "Messages that a server couldn’t send because it had no connection don’t appear.";

/** Returns the header's `capture` text. */
export const describeCapture = ({ observed }: Script): string => `${CAPTURE} ${observed}`;

/** Returns the header's `thinned` text. */
export function describeThinning(
  { called, period }: Thinning,
  kept: number,
  total: number,
): string {
  return (
    `To keep the file small, the recording includes only a sample of ${called}. ` +
    `It keeps about one message of each type every ${period / SECOND} s in each direction of a link, ` +
    `which leaves ${numeral(kept)} of ${numeral(total)} messages.`
  );
}

/** Returns the text of the recording file. @throws if the lab would reject it, or if it's too large for a lesson. */
export function formatRecording(script: Script, run: Timeline, seen: string): string {
  const { thinning } = script;
  const { title, product, settings, what, guess, ...participants } = script.header;
  const messages = thinning ? thin(run.messages, thinning) : run.messages;
  const header = {
    netsplit: "recording",
    version: 1,
    title,
    product,
    release: script.conda
      ? /\d+(\.\d+)+/.exec(runProgram(...script.conda.version))![0]
      : releaseOf(script.packages[0]!),
    date: new Date().toISOString().slice(0, 10),
    settings,
    what,
    guess,
    seen,
    capture: describeCapture(script),
    ...(thinning && { thinned: describeThinning(thinning, messages.length, run.messages.length) }),
    ...participants,
    duration: run.duration,
  };
  const lines = [...run.events, ...messages].sort((a, b) => a.time - b.time).map(toLine);
  const text = [header, ...lines].map((line) => `${JSON.stringify(line)}\n`).join("");
  readRecording(text);
  const size = Buffer.byteLength(text);
  if (size >= MAX_BYTES)
    throw new Error(`The recording is ${size} bytes, but it must be smaller than ${MAX_BYTES}.`);
  return text;
}

function toLine(entry: Event | Message): unknown {
  if ("kind" in entry) return entry;
  const { time, from, to, took, type, term } = entry;
  const size = /^(\d+) bytes$/.exec(type)?.[1];
  return [time, from, to, took, size ? Number(size) : type, ...(term === null ? [] : [term])];
}
