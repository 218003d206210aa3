import { expect, test } from "vitest";
import type { TraceEvent, TraceEventType, World } from "#sdk";
import type { TraceData } from "../../sim/trace.ts";
import { afterStep, NOTHING_KNOWN } from "./lost-updates.ts";

/** Returns the losses after these events as `later < earlier`, with a question mark if the writes were concurrent. */
function losses(
  ...events: readonly (readonly [TraceEventType, string, unknown])[]
): readonly string[] {
  const trace = events.map(
    ([kind, node, data], i) =>
      ({
        id: i + 1,
        time: i,
        type: kind,
        node,
        peer: null,
        message: 0,
        cause: 0,
        data,
      }) as TraceEvent,
  );
  const step = { node: null, before: null, events: trace, replay: null };
  const { lost } = afterStep(NOTHING_KNOWN, step, {} as World);
  return lost.map(({ later, earlier, knew }) => `${later} < ${earlier}${knew ? "" : "?"}`);
}

const operation = (f: string) => ({ f, key: "x" });
const request = (client: string, op: number) =>
  ["call", client, { op, operation: operation("write") } satisfies TraceData["call"]] as const;
const done = (client: string, op: number) =>
  ["return", client, { op, operation: operation("write"), outcome: "ok" }] as const;
const reads = (client: string, write: string | null) =>
  [
    "return",
    client,
    { op: 0, operation: operation("read"), outcome: "ok", data: { write } },
  ] as const;
const other = { stamp: { l: 0, c: 0 }, by: "n1" };
const drops = (dropped: string, kept: string) =>
  ["log", "n1", { name: "kept", data: { dropped, kept, other } }] as const;
const stamps = (kept: string) => ["log", "n1", { name: "written", data: { kept } }] as const;

test("losing to the same client's earlier write is a lost update", () => {
  const two = [request("c1", 1), done("c1", 1), request("c1", 2), done("c1", 2)];
  expect(losses(...two, drops("c1 2", "c1 1"))).toEqual(["c1 2 < c1 1"]);
  expect(losses(...two, drops("c1 1", "c1 2"))).toEqual([]);
});

test("losing to a write that the client read, directly or indirectly, is a lost update", () => {
  const chain = [
    ...[request("c1", 1), done("c1", 1), reads("c2", "c1 1"), request("c2", 1), done("c2", 1)],
    ...[reads("c3", "c2 1"), request("c3", 1), done("c3", 1)],
  ];
  expect(losses(...chain, drops("c3 1", "c2 1"))).toEqual(["c3 1 < c2 1"]);
  expect(losses(...chain, drops("c3 1", "c1 1"))).toEqual(["c3 1 < c1 1"]);
});

test("losing to an overlapping write, or to one that was read later, isn't a lost update", () => {
  const apart = [
    request("c1", 1),
    request("c2", 1),
    done("c1", 1),
    reads("c2", null),
    done("c2", 1),
  ];
  expect(losses(...apart, drops("c2 1", "c1 1"))).toEqual([]);
  const late = [
    request("c1", 1),
    done("c1", 1),
    request("c2", 1),
    reads("c2", "c1 1"),
    done("c2", 1),
  ];
  expect(losses(...late, drops("c2 1", "c1 1"))).toEqual([]);
});

test("losing to an older write that the client didn't know about is reported as concurrent", () => {
  const apart = [request("c1", 1), stamps("c1 1"), request("c2", 1), done("c2", 1), stamps("c2 1")];
  expect(losses(...apart, drops("c2 1", "c1 1"))).toEqual(["c2 1 < c1 1?"]);
  expect(losses(...apart, done("c1", 1), drops("c1 1", "c2 1"))).toEqual([]);
});

test("a loss counts once, and only if the write is acknowledged", () => {
  const requests = [request("c1", 1), done("c1", 1), request("c1", 2)];
  const loss = drops("c1 2", "c1 1");
  expect(losses(...requests, loss)).toEqual([]);
  expect(losses(...requests, loss, done("c1", 2))).toEqual(["c1 2 < c1 1"]);
  expect(losses(...requests, done("c1", 2), loss, loss)).toEqual(["c1 2 < c1 1"]);
});
