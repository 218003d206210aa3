import { expect, test } from "vitest";
import type { NodeId, Operation } from "../../sim/behavior.ts";
import { TraceRecord, type TraceEvent } from "../../sim/trace.ts";
import type { World } from "../../sim/world.ts";
import { staleReads, type Staleness } from "./staleness.ts";

const world = {} as World;

/** One operation: client, request, call time, return time (null if pending), result, tag counter, and siblings. */
type Row = readonly [
  NodeId,
  Operation,
  number,
  number | null,
  unknown?,
  number?,
  (readonly unknown[])?,
];

function watch(...rows: readonly Row[]): Staleness {
  const endpoints = rows
    .flatMap((row, i) => [
      { time: row[2], row, i, returns: false },
      ...(row[3] === null ? [] : [{ time: row[3], row, i, returns: true }]),
    ])
    .sort((a, b) => a.time - b.time);
  let state = staleReads.start(world);
  endpoints.forEach(({ time, row, i, returns }, n) => {
    const [client, operation, began, , value, counter, siblings] = row;
    const about = {
      ...(counter === undefined ? {} : { tag: { counter, by: "n1" } }),
      ...(siblings ? { siblings } : {}),
    };
    const data = returns
      ? { op: i, operation, outcome: "ok", value, data: about, call: i, began }
      : { op: i, operation };
    const kind = returns ? "return" : "call";
    const event = new TraceRecord(n + 1, time, kind, client, null, 0, 0, data) as TraceEvent;
    state = staleReads.observe(
      state,
      { node: null, before: undefined, events: [event], replay: null },
      world,
    );
  });
  return state;
}

const write = (value: unknown): Operation => ({ f: "write", key: "x", value });
const read: Operation = { f: "read", key: "x" };

test("a read of an overwritten value is stale, with the acknowledgment as evidence", () => {
  const seen = watch(["c1", write(1), 1, 2], ["c1", write(2), 3, 4], ["c2", read, 5, 6, 1]);
  expect(seen.latest).toEqual([
    {
      ...{ client: "c2", key: "x", values: [1], newer: 2, event: 6, evidence: 4 },
      known: { by: "c1", from: "write" },
    },
  ]);
});

test("a read isn't stale unless the newer value was acknowledged before it began", () => {
  expect(watch(["c1", write(1), 1, 2], ["c1", write(2), 3, 6], ["c2", read, 5, 7, 1]).count).toBe(
    0,
  );
  expect(
    watch(["c1", write(1), 1, 2], ["c1", write(2), 3, null], ["c2", read, 5, 7, 1]).count,
  ).toBe(0);
});

test("a read that begins as the same client's write returns must see that write", () => {
  const writes: Row[] = [
    ["c1", write(1), 1, 2],
    ["c1", write(2), 3, 4],
  ];
  expect(watch(...writes, ["c1", read, 4, 6, 1]).count).toBe(1);
  expect(watch(...writes, ["c2", read, 4, 6, 1]).count).toBe(0);
});

test("writing an old value again doesn't make its earlier acknowledgment newer", () => {
  const seen = watch(
    ["c1", write("Zoo"), 1, 2],
    ["c1", write("Park"), 3, 4],
    ["c1", write("Zoo"), 5, null],
    ["c2", read, 6, 7, "Park"],
  );
  expect(seen.count).toBe(0);
});

test("a value that another read returned counts as acknowledged", () => {
  const seen = watch(
    ["c1", write(1), 1, 2],
    ["c1", write(2), 3, null],
    ["c2", read, 4, 5, 2],
    ["c3", read, 6, 7, 1],
  );
  expect(seen.count).toBe(1);
  // The write never returned, so the message must not say that it was acknowledged.
  expect(staleReads.annotate!(seen, watch())?.expert).toBe(
    "c3 read x = 1: stale, since c2 had read 2 before this read began.",
  );
});

test("a read of siblings isn't stale if it includes the newest value", () => {
  const both: Row[] = [
    ["c1", write("Lake"), 1, 3, "Lake", 1],
    ["c2", write("Park"), 2, 4, "Park", 1],
  ];
  expect(watch(...both, ["c1", read, 5, 6, "Lake", 1, ["Lake", "Park"]]).count).toBe(0);
  const next: Row = ["c1", write("Zoo"), 7, 8, "Zoo", 2];
  const seen = watch(...both, next, ["c2", read, 9, 10, "Lake", 1, ["Lake", "Park"]]);
  expect(seen.latest).toMatchObject([{ values: ["Lake", "Park"], newer: "Zoo" }]);
});

test("the initial value is older than any write", () => {
  expect(watch(["c1", write(1), 1, 2], ["c2", read, 3, 4, null]).count).toBe(1);
  expect(watch(["c2", read, 3, 4, null]).count).toBe(0);
});

test("among overlapping writes, the one with the higher tag is newer", () => {
  const both: Row[] = [
    ["c1", write("low"), 1, 4, "low", 1],
    ["c2", write("high"), 2, 3, "high", 2],
  ];
  expect(watch(...both, ["c3", read, 5, 6, "low", 1]).count).toBe(1);
  expect(watch(...both, ["c3", read, 5, 6, "high", 2]).count).toBe(0);
});
