/** The rules of the cardinality puzzle. A bug hits only the orders that have every label's `bad` value. */
export interface Label {
  readonly name: string;
  readonly count: number;
  /** The values, unless there are too many to list. */
  readonly values?: readonly string[];
  readonly bad?: string;
}

export const LABELS: readonly Label[] = [
  { name: "Customer", count: 1e6 },
  { name: "Region", count: 4, values: ["US", "Europe", "Asia", "Africa"], bad: "Asia" },
  { name: "Payment", count: 3, values: ["card", "points", "wallet"] },
  { name: "Device", count: 3, values: ["laptop", "phone", "tablet"], bad: "phone" },
];
export const MAX_SERIES = 12;

/** Returns the most time series that a metric with these labels can need. */
export const cardinalityOf = (labels: readonly Label[]): number =>
  labels.reduce((product, { count }) => product * count, 1);

/** Lists each combination of values, and whether the bug shows up in its time series. */
export function seriesOf(labels: readonly Label[]) {
  return labels.reduce(
    (all, { values = [], bad }) =>
      all.flatMap(({ names, hasSpike }) =>
        values.map((value) => ({
          names: [...names, value],
          hasSpike: hasSpike && (bad ?? value) === value,
        })),
      ),
    [{ names: [] as string[], hasSpike: true }],
  );
}

export function verdictOn(labels: readonly Label[]) {
  if (cardinalityOf(labels) > MAX_SERIES) return "buried";
  if (labels.length === 0) return "unsplit";
  const clues = labels.filter(({ bad }) => bad).length;
  if (clues === LABELS.filter(({ bad }) => bad).length) return "found";
  return clues > 0 ? "closer" : "useless";
}
