/**
 * The ways to choose a timeout: fixed, growing with each mistake, or estimated from recent heartbeats. Times are µs on
 * the node's clock.
 */
import { MILLISECOND, power, SECOND, numberOf, type Micros, type Settings } from "#sdk";
import { deviationsFor } from "./normal-tail.ts";

/** The time from one heartbeat to the next. */
export const PERIOD = SECOND;
const MAX_SAMPLE_SIZE = 100;
/** Without a floor, a very regular link would make the smallest delay suspicious. */
export const MIN_DEVIATION = 100 * MILLISECOND;

/** The count, mean, and standard deviation of the gaps between a peer's heartbeats. */
export interface Sample {
  readonly size: number;
  readonly mean: Micros;
  readonly deviation: Micros;
}

/**
 * Adds a gap to the sample. After 100 gaps, older ones decay exponentially. The paper keeps a sliding window instead,
 * but with 100 nodes that would put a million numbers in every checkpoint.
 */
export function withGap(old: Sample, gap: Micros): Sample {
  const size = Math.min(MAX_SAMPLE_SIZE, old.size + 1);
  const error = gap - old.mean;
  const variance = (1 - 1 / size) * (old.deviation * old.deviation + (error * error) / size);
  return {
    size,
    mean: Math.round(old.mean + error / size),
    deviation: Math.round(Math.sqrt(variance)),
  };
}

/** What a node assumes before it has seen a gap. */
export const FIRST_GUESS: Sample = { size: 2, mean: PERIOD, deviation: PERIOD / 4 };

/** Computes a peer's timeout from its gaps and the number of times that it was wrongly suspected. */
export type Detector = (sample: Sample, mistakes: number) => Micros;

/** Returns the timeout that expires after `missed` missed heartbeats. The extra half period allows for delays. */
export const afterMissing = (missed: number): Micros => (missed + 0.5) * PERIOD;

/**
 * Phi accrual (Hayashibara et al. 2004): φ = −log10 P(gap > silence), for normally distributed gaps. φ reaches a threshold Φ at `z`
 * deviations above the mean, where the normal tail is 10^−Φ.
 */
export function phi(threshold: number): (sample: Sample) => Micros {
  const z = deviationsFor(threshold);
  return ({ mean, deviation }) => Math.round(mean + z * Math.max(MIN_DEVIATION, deviation));
}

/** The built-in detectors, keyed by the values of the `detector` parameter. */
export const DETECTORS = {
  "1.5s": () => afterMissing(1),
  "2.5s": () => afterMissing(2),
  "3.5s": () => afterMissing(3),
  growing: (_, mistakes) => afterMissing(1 + mistakes),
  "phi-1": phi(1),
  "phi-3": phi(3),
  "phi-8": phi(8),
  "phi-20": phi(20),
} satisfies Record<string, Detector>;

/** Nodes look up their detector at every heartbeat, so each one is built only once. */
const built = new Map<string, Detector>(Object.entries(DETECTORS));

/** Returns the selected detector: a listed one, any fixed timeout, or phi accrual with the threshold `phi`. */
export function detectorOf({ parameters }: Settings): Detector {
  const choice = parameters["detector"]!;
  const key = choice === "phi" ? `phi-${parameters["phi"]}` : choice;
  let detector = built.get(key);
  if (!detector) {
    const timeout = numberOf(choice);
    detector = choice === "phi" ? phi(numberOf(parameters["phi"])) : () => timeout;
    built.set(key, detector);
  }
  return detector;
}

/**
 * Returns the mean seconds between false alarms in all-to-all heartbeating, if each heartbeat is lost independently
 * with probability `loss`.
 */
export const secondsBetweenAlarms = (nodes: number, loss: number, missed: number): number =>
  PERIOD / SECOND / (nodes * (nodes - 1) * power(loss, missed) * (1 - loss));
