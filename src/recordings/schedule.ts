/** A recording in the order of playing. The trace keeps the recorded times; only the stage shows fast messages for longer. */
import { MILLISECOND, SECOND, type Micros } from "../sim/time.ts";
import { isCut } from "./faults.ts";
import type {
  Entry,
  RecordedIntervention,
  RecordedMessage,
  RecordedMode,
  Recording,
} from "./recording.ts";

/** One step: a line begins, or its message or operation ends. */
export interface Cue {
  readonly time: Micros;
  readonly entry: Exclude<Entry, RecordedIntervention>;
  readonly ends: boolean;
  /** A message's number; 0 for anything else. */
  readonly number: number;
}

/** What happens to a message on the stage alone. */
interface Move {
  readonly time: Micros;
  readonly message: number;
  readonly type: "sets out" | "leaves";
}

export interface Schedule {
  /** The modes in which it begins. */
  readonly initially: readonly RecordedMode[];
  readonly cues: readonly Cue[];
  readonly moves: readonly Move[];
  readonly duration: Micros;
  /** Recorded seconds a wall second, to begin with. */
  readonly pace: number;
  /** The stage shows every message for at least so long. */
  readonly stretch: Micros;
  /** When the network was first cut; infinite if never. */
  readonly cut: Micros;
}

/** At its pace a recording plays for about so long, in wall seconds. */
const PLAYS_FOR = 40;
/** And a message is seen for so long, in wall µs. */
const SEEN_FOR = 200 * MILLISECOND;

export function scheduleOf({ header, entries, duration }: Recording): Schedule {
  const fitting =
    2 ** Math.min(3, Math.max(-4, Math.round(Math.log2(duration / SECOND / PLAYS_FOR))));
  const pace = header.timed ? fitting : 1 / 2;
  const stretch = Math.max(2, Math.min(pace * SEEN_FOR, Math.round(duration / 20)));
  const cut =
    entries.find((entry) => entry.kind === "intervention" && isCut(entry.what))?.time ?? Infinity;
  const initially: RecordedMode[] = [];
  const cues: Cue[] = [];
  const moves: Move[] = [];
  let messages = 0;
  for (const entry of entries) {
    const { time } = entry;
    if (entry.kind === "intervention") continue;
    if (entry.kind === "mode" && time === 0 && entry.cause === 0) {
      initially.push(entry);
      continue;
    }
    const number = entry.kind === "message" ? ++messages : 0;
    cues.push({ time, entry, ends: false, number });
    const endsAt = (end: Micros) => cues.push({ time: end, entry, ends: true, number });
    if ("took" in entry && entry.took !== null) endsAt(time + entry.took);
    if (entry.kind !== "message") continue;
    // Nobody saw where it was lost: it is shown to die half-way.
    if (entry.took === null) endsAt(Math.min(duration, time + Math.round(stretch / 2)));
    else {
      const leaves = time + Math.max(entry.took, stretch);
      moves.push({ time: leaves, message: number, type: "leaves" });
      if (isKept(entry, { stretch, cut }))
        moves.push({ time: leaves - stretch, message: number, type: "sets out" });
    }
  }
  cues.sort((a, b) => a.time - b.time || a.entry.line - b.entry.line);
  moves.sort((a, b) => a.time - b.time);
  return { initially, cues, moves, duration, pace, stretch, cut };
}

/** Whether a message was so late, once the network had been cut, that it must have waited at its sender. */
export function isKept(
  { time, took }: RecordedMessage,
  { stretch, cut }: Pick<Schedule, "stretch" | "cut">,
): boolean {
  return took !== null && took > Math.max(stretch, SECOND / 2) && time + took > cut;
}

/** The place of the first item that is later than a time, in a list in the order of time. */
export function firstAfter(items: readonly { readonly time: Micros }[], time: Micros): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (items[middle]!.time > time) high = middle;
    else low = middle + 1;
  }
  return low;
}
