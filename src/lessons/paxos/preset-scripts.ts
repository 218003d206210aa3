/** Scripts for the presets. Their timing assumes that messages take 115 to 135 ms and disk writes take 400 ms. */
import { formatDuration, MILLISECOND, type NodeId } from "#sdk";

/** A time at which the accept requests are in flight, in ms after a round starts. */
const SENDS_ACCEPT = 700;

/** A time at which the acceptors are writing the accepted value to disk, in ms after a round starts. */
const ACCEPTED = 900;

/** Starting a second round this many ms after the first causes a duel. */
export const OVERTAKES = 450;

/** Schedules script lines at `ms` after the start of the run. */
function at(ms: number, ...lines: readonly string[]): readonly string[] {
  return lines.map((line) => `at ${formatDuration(ms * MILLISECOND)} ${line}`);
}

/** When a preset’s first round starts, in ms. */
const START = 500;

/** Returns a script in which p1 starts a round. Each fault happens `after` ms later. */
export function roundOfP1(
  faults: readonly (readonly [after: number, ...lines: string[]])[] = [],
): readonly string[] {
  return [
    "set start hand",
    ...at(START, "fire p1 begin"),
    ...faults.flatMap(([after, ...lines]) => at(START + after, ...lines)),
  ];
}

function cuts(from: NodeId, to: readonly NodeId[]): string[] {
  return to.map((receiver) => `cut ${from}>${receiver}`);
}

/** Only a1 gets p1's accept request, and then p1 crashes. */
export const ONE_ACCEPTS = roundOfP1([
  [SENDS_ACCEPT, ...cuts("p1", ["a2", "a3", "a4", "a5"])],
  [ACCEPTED, "crash p1"],
  [ACCEPTED + 600, "heal"],
]);

/** Three of five acceptors choose fig, but p1 crashes and the learners are cut off, so no node knows it. */
export const NOBODY_KNOWS = roundOfP1([
  [SENDS_ACCEPT, ...cuts("p1", ["a4", "a5"])],
  [ACCEPTED, "crash p1", "partition p1 l1 l2 | p2 a1 a2 a3 a4 a5"],
]);
