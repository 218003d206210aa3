/** From a run to the text of its file. */
import { readRecording } from "../../../src/recordings/read.ts";
import { MS, SECOND } from "./clock.ts";
import type { Event, Message, Timeline } from "./events.ts";
import { releaseOf } from "./host.ts";
import { POLLING } from "./lab.ts";
import { thin } from "./messages.ts";
import type { Script } from "./script.ts";

/** In bytes. */
const LARGEST = 100_000;

const CAPTURE =
  "Each server has a network namespace of its own on one Linux machine, with its data in memory. " +
  "A cut drops IP packets in the switch, silently. Messages between servers come from a packet capture there. " +
  `Where TCP held one back, its time is from the sender's queue, looked at every ${POLLING / MS} ms. ` +
  "A message for which no connection stood never became a packet, and is missing.";

/** @throws if the laboratory would refuse the text, or if it is too large for a lesson */
export function textOf(script: Script, run: Timeline, seen: string): string {
  const { thinning } = script;
  const { title, product, settings, what, guess, ...cast } = script.header;
  const messages = thinning ? thin(run.messages, thinning) : run.messages;
  const header = {
    netsplit: "recording",
    version: 1,
    title,
    product,
    release: releaseOf(script.packages[0]),
    date: new Date().toISOString().slice(0, 10),
    settings,
    what,
    guess,
    seen,
    capture: `${CAPTURE} ${script.observed}`,
    ...(thinning && {
      thinned:
        `Of ${thinning.called}, each direction of a link shows about one in ${thinning.period / SECOND} s. ` +
        `That leaves ${messages.length} of ${run.messages.length} messages.`,
    }),
    ...cast,
    duration: run.duration,
  };
  const lines = [...run.events, ...messages].sort((a, b) => a.time - b.time).map(lineOf);
  const text = [header, ...lines].map((line) => `${JSON.stringify(line)}\n`).join("");
  readRecording(text);
  const size = Buffer.byteLength(text);
  if (size >= LARGEST)
    throw new Error(`The recording has ${size} bytes; it must have less than ${LARGEST}.`);
  return text;
}

function lineOf(entry: Event | Message): unknown {
  if ("kind" in entry) return entry;
  const { time, from, to, took, type, term } = entry;
  const size = /^(\d+) bytes$/.exec(type)?.[1];
  return [time, from, to, took, size ? Number(size) : type, ...(term === null ? [] : [term])];
}
