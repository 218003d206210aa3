/** The proof's pictures are what-ifs. Each one unfolds in a few cues, during the idle time before a run's first vote. */

/** The length of a cue, in simulated µs. */
const CUE = 100_000;

/** The cue at which a picture is complete and states its verdict. */
export const LAST_CUE = 4;

/** Returns how many cues have passed, including a fraction of the current one. */
export const cueAt = (time: number): number => time / CUE;
