/** This figure is a worked example of Cristian's algorithm. The simulation has no time server, so its numbers are fixed. */
import { figureMetric, type Illustration, type Micros } from "#sdk";

export interface RoundTrip {
  /** These are the true times at which the request leaves, the server answers, and the answer arrives. */
  readonly asked: Micros;
  readonly answered: Micros;
  readonly received: Micros;
}

export const roundTrip = figureMetric("round-trip", (): Illustration<RoundTrip> => ({
  type: "illustration",
  name: "clock-skew/round-trip",
  title: "Cristian’s algorithm: an example",
  facts: { asked: 30_100_000, answered: 30_500_000, received: 30_900_000 },
}));
