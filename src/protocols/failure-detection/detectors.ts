/** How long a silence may last: a fixed time, a time that grows with each mistake, or what recent heartbeats suggest. All in local µs. */
import { MILLISECOND, SECOND, numberOf, type Micros, type Settings } from "#sdk";
import { deviationsFor } from "./normal-tail.ts";

/** The time from one heartbeat to the next. */
export const PERIOD = SECOND;
const LARGEST_SAMPLE = 100;
/** Without a floor, a very regular link would make the smallest delay suspicious. */
const LEAST_DEVIATION = 100 * MILLISECOND;

/** The gaps between a peer's heartbeats: how many count, their mean and their standard deviation. */
export interface Sample {
  readonly size: number;
  readonly mean: Micros;
  readonly deviation: Micros;
}

/**
 * The sample with one more gap. From 100 gaps on, older ones fade exponentially. The paper keeps a window instead, but with 100 nodes
 * that would put a million numbers into every checkpoint.
 */
export function withGap(old: Sample, gap: Micros): Sample {
  const size = Math.min(LARGEST_SAMPLE, old.size + 1);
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

/** The timeout for a peer, from its gaps and from how many suspicions of it were withdrawn. */
export type Detector = (sample: Sample, mistakes: number) => Micros;

/** The timeout that ends after so many missed heartbeats. Half a period allows for delays. */
export const afterMissing = (missed: number): Micros => (missed + 0.5) * PERIOD;

/**
 * Phi accrual (Hayashibara et al. 2004): φ = −log10 P(gap > silence), for normally distributed gaps. φ reaches a threshold Φ at `z`
 * deviations above the mean, where the normal tail is 10^−Φ.
 */
function phi(threshold: number): (sample: Sample) => Micros {
  const z = deviationsFor(threshold);
  return ({ mean, deviation }) => Math.round(mean + z * Math.max(LEAST_DEVIATION, deviation));
}

/** By the values of the knob `detector`. */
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

/** Mean seconds between false alarms when all nodes watch all others and the share `loss` of heartbeats is lost independently. */
export const secondsBetweenAlarms = (nodes: number, loss: number, missed: number): number =>
  PERIOD / SECOND / (nodes * (nodes - 1) * loss ** missed * (1 - loss));
