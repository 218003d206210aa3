/** Follows one replica's clock over time, along with the timestamps of the writes. */
import {
  defineChecks,
  MILLISECOND,
  readMonotonic,
  type Clock,
  type Illustration,
  type Micros,
  type NodeId,
} from "#sdk";
import { describeHLC } from "./clock.ts";
import type { StoreMessage } from "./messages.ts";
import type { Compared, logEvents } from "./text.ts";

interface Reading {
  readonly at: Micros;
  readonly reading: Micros;
}

export interface Stamped extends Reading {
  readonly value: string;
  readonly stamp: string;
  readonly isLost: boolean;
}

interface Seen {
  /** The replica's wall clock after each adjustment. */
  readonly clocks: readonly Clock[];
  /** The times that its hybrid clock took from messages. */
  readonly memories: readonly Reading[];
  readonly writes: readonly Stamped[];
}

export interface Readings extends Seen {
  readonly topic: "stepping" | "slewing" | "plateau" | "freeze";
}

/** What A's two clocks said at each write. */
export type Stopwatch = readonly { value: string; at: Micros; wall: Micros; monotonic: Micros }[];

/** Only the start of a run is drawn. */
const MAX_ITEMS = 20;

const append = <T>(list: readonly T[], item: T): readonly T[] =>
  list.length < MAX_ITEMS ? [...list, item] : list;

const noteWrite =
  (isLost: boolean) =>
  (seen: Seen, { value, stamp }: Compared, { time }: { time: Micros }): Seen => ({
    ...seen,
    writes: append(seen.writes, {
      value,
      isLost,
      at: time,
      reading: stamp.l * MILLISECOND,
      stamp: describeHLC(stamp),
    }),
  });

function follow(
  id: string,
  replica: NodeId,
  figure: (seen: Seen) => Illustration<Readings | Stopwatch>,
) {
  return defineChecks<typeof logEvents, StoreMessage>().defineMetric<Seen>({
    id,
    current: true,
    start: () => ({ clocks: [], memories: [], writes: [] }),
    on: {
      log: {
        received: (seen, { l, pt, own }, { node, time }) =>
          node === replica && l > Math.max(pt, own.l)
            ? { ...seen, memories: append(seen.memories, { at: time, reading: l * MILLISECOND }) }
            : seen,
        written: noteWrite(false),
        overruled: noteWrite(true),
      },
    },
    step(seen, _, world) {
      const { clock } = world.node(replica);
      const last = seen.clocks.at(-1);
      return last?.set === clock.set && last.rate === clock.rate
        ? seen
        : { ...seen, clocks: append(seen.clocks, clock) };
    },
    read: () => [],
    figure,
  });
}

const slope = (topic: Readings["topic"], replica: NodeId, title: string) =>
  follow(topic, replica, (seen) => ({
    type: "illustration",
    name: "clock-skew/slope",
    title,
    facts: { ...seen, topic },
  }));

export const readings = [
  slope("stepping", "n1", "A’s wall clock, stepped"),
  slope("slewing", "n1", "A’s wall clock, slewed"),
  slope("plateau", "n2", "B’s hybrid clock"),
  slope("freeze", "n2", "B’s hybrid clock"),
  follow("stopwatch", "n1", ({ clocks, writes }) => ({
    type: "illustration",
    name: "clock-skew/stopwatch",
    title: "How long did Alice take to send her fix?",
    facts: writes.slice(0, 2).map(({ value, at, reading }) => {
      const clock = clocks.findLast(({ since }) => since <= at);
      return { value, at, wall: reading, monotonic: clock ? readMonotonic(clock, at) : at };
    }),
  })),
];
