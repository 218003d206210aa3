/** The histories of the puzzle about linearization points, and the search that decides each one. */

interface Read {
  readonly at: number;
  readonly day: string;
}

export interface History {
  /** Each write's possible points, in tenths of a second. No two operations share a moment. */
  readonly writes: readonly {
    readonly id: string;
    readonly day: string;
    readonly stops: readonly number[];
  }[];
  readonly reads: readonly Read[];
  /** Where the points are at first. */
  readonly start: readonly number[];
  /** What the history shows, once the learner has decided it. */
  readonly moral: string;
}

const writesAt = (sun: readonly number[], fri: readonly number[]) => [
  { id: "c1", day: "Sun", stops: sun },
  { id: "c2", day: "Fri", stops: fri },
];
const readsAt = (days: Readonly<Record<number, string>>) =>
  Object.entries(days).map(([at, day]) => ({ at: Number(at), day }));

export const HISTORIES: readonly History[] = [
  {
    writes: writesAt([1, 4, 7, 10, 13, 16], [5, 8, 11, 14, 17, 20, 23]),
    reads: readsAt({ 6: "Sat", 12: "Fri", 21: "Sun" }),
    start: [4, 17],
    moral: "Sun starts first but lands last.",
  },
  {
    writes: writesAt([1, 4, 7, 10, 13, 16, 19, 22], [2, 5, 8, 11]),
    reads: readsAt({ 6: "Sat", 15: "Sun", 21: "Fri" }),
    start: [19, 5],
    moral: "Fri ends too early to be last.",
  },
  {
    writes: writesAt([1, 4, 7, 10, 13, 16], [8, 11, 14, 17]),
    reads: readsAt({ 3: "Sat", 12: "Sun", 21: "Sun" }),
    start: [4, 17],
    moral: "Sun hides Fri from every read.",
  },
];

/** Returns the values of the one copy in order, if the writes take effect at these points. */
export const changesOf = ({ writes }: History, points: readonly number[]): readonly Read[] =>
  [{ at: 0, day: "Sat" }, ...writes.map(({ day }, i) => ({ day, at: points[i]! }))].toSorted(
    (a, b) => a.at - b.at,
  );

/** Returns the reads that match the one copy. */
export function explainedBy(history: History, points: readonly number[]): readonly Read[] {
  const changes = changesOf(history, points);
  return history.reads.filter(
    ({ at, day }) => changes.findLast((change) => change.at < at)?.day === day,
  );
}

export const explainsAll = (history: History, points: readonly number[]): boolean =>
  explainedBy(history, points).length === history.reads.length;

/** Returns one choice of points for each order in which the operations could take effect. */
export function ordersOf({ writes, reads }: History): readonly (readonly number[])[] {
  const choices = writes.reduce<number[][]>(
    (done, { stops }) => done.flatMap((points) => stops.map((stop) => [...points, stop])),
    [[]],
  );
  const ranksOf = (points: readonly number[]) => {
    const moments = [...points, ...reads.map(({ at }) => at)];
    return points.map((point) => moments.filter((moment) => moment < point).length).join();
  };
  return [...new Map(choices.map((points) => [ranksOf(points), points])).values()];
}
