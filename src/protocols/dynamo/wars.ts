/**
 * The WARS model, which predicts how soon a write becomes visible (Bailis et al. 2012 §4). A write request takes W to
 * reach a replica, and its acknowledgment takes A. The write commits once a write quorum has acknowledged it. A read
 * that begins t later takes R to reach a replica, and the response takes S. The read is consistent if a replica in its
 * quorum already had the write.
 *
 * There is no closed form, so this is a Monte Carlo simulation, with no failures and no repairs. Coordinators are
 * replicas, and their requests to themselves take no time.
 */
import { between, drawAgain, type Micros, type QuorumSizes, type RandomValue } from "#sdk";

export interface Wars extends QuorumSizes {
  /** Whether a coordinator contacts all N replicas or only R or W random ones. */
  readonly asks: "all" | "few";
  /**
   * Samples the latency between two replicas, which are numbered from 0. `Infinity` means that the message is lost.
   */
  latency(from: number, to: number, random: RandomValue): Micros;
}

/** Samples one write and one read. Returns how long after the commit the read must begin to be consistent, in µs. */
function minimumDelay(model: Wars, seed: RandomValue): Micros {
  const { n, r, w, asks } = model;
  let draws = 0;
  const random = (): RandomValue => drawAgain(seed, draws++);
  const travels = (from: number, to: number): Micros =>
    from === to ? 0 : model.latency(from, to, random());
  const some = (count: number): ReadonlySet<number> => {
    const left = Array.from({ length: n }, (_, i) => i);
    if (asks === "all") return new Set(left);
    return new Set(
      Array.from(
        { length: count },
        () => left.splice(between(random(), 0, left.length - 1), 1)[0]!,
      ),
    );
  };
  const writer = between(random(), 0, n - 1);
  const written = some(w);
  const arrives = Array.from({ length: n }, (_, i) =>
    written.has(i) ? travels(writer, i) : Number.POSITIVE_INFINITY,
  );
  const acknowledged = arrives
    .map((arrival, i) => arrival + travels(i, writer))
    .toSorted((a, b) => a - b);
  const committed = acknowledged[w - 1]!;
  const reader = between(random(), 0, n - 1);
  const readSet = some(r);
  const answers = Array.from({ length: n }, (_, i) => i)
    .filter((i) => readSet.has(i))
    .map((i) => {
      const there = travels(reader, i);
      return { i, there, back: there + travels(i, reader) };
    })
    .toSorted((a, b) => a.back - b.back)
    .slice(0, r);
  return Math.max(0, Math.min(...answers.map(({ i, there }) => arrives[i]! - committed - there)));
}

/**
 * Returns the fraction of reads that see a write, for each delay (in µs) after its commit. The standard error is at
 * most 1 / (2 √trials).
 */
export function predictConsistency(
  model: Wars,
  delays: readonly Micros[],
  trials: number,
): readonly number[] {
  const least = Array.from({ length: trials }, (_, i) => minimumDelay(model, drawAgain(0, i)));
  return delays.map((delay) => least.filter((value) => value <= delay).length / trials);
}
