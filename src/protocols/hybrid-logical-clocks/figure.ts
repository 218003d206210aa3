/**
 * A figure that connects each write's true time to its timestamp. Where two lines cross, the later write has the
 * earlier timestamp.
 */
import { defineChecks, MILLISECOND, SECOND, type Micros, type Spacetime } from "#sdk";
import { compare, describeHLC, type HLC } from "./clock.ts";
import type { logEvents } from "./text.ts";

interface Write {
  readonly value: string;
  readonly stamp: HLC;
  readonly at: Micros;
}

const [REAL, STAMP] = ["true time", "timestamp"];
/** The number of recent writes to draw. */
const SHOWN = 5;

const add = (
  writes: readonly Write[],
  { value, stamp }: Pick<Write, "value" | "stamp">,
  { time }: { readonly time: Micros },
): readonly Write[] => [...writes, { value, stamp, at: time }].slice(-SHOWN);

export const timestamps = defineChecks<typeof logEvents>().defineMetric<readonly Write[]>({
  id: "timestamps",
  start: () => [],
  on: { log: { written: add, overruled: add } },
  read: () => [],
  figure(writes): Spacetime | null {
    if (writes.length === 0) return null;
    const stamped = writes.toSorted((a, b) => compare(a.stamp, b.stamp));
    const times = writes.flatMap(({ at, stamp: { l } }) => [at, l * MILLISECOND]);
    return {
      type: "spacetime",
      title: "True time and timestamp of each write",
      from: Math.min(...times) - 0.3 * SECOND,
      to: Math.max(...times),
      processes: [REAL!, STAMP!].map((id) => ({ id, down: [] })),
      events: [
        ...writes.map(({ value, at }) => ({
          node: REAL!,
          at,
          mark: `${value} at ${(at / SECOND).toFixed(1)} s`,
          lit: true,
        })),
        ...stamped.map(({ stamp }) => ({
          node: STAMP!,
          at: stamp.l * MILLISECOND,
          mark: describeHLC(stamp),
          lit: true,
        })),
      ],
      messages: writes.map((write, i) => ({
        ...{ from: REAL!, to: STAMP!, label: "", lit: true, lost: false, progress: 1 },
        sending: i,
        receipt: writes.length + stamped.indexOf(write),
        arrives: write.stamp.l * MILLISECOND,
      })),
    };
  },
});
