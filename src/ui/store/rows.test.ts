import { describe, expect, test } from "vitest";
import type { TraceRow } from "../../worker/messages/frame.ts";
import { firstFrom, Rows } from "./rows.ts";

function row(id: number, cause = 0, weight: TraceRow["weight"] = "event"): TraceRow {
  return {
    id,
    time: id * 1_000,
    type: "log",
    node: "n1",
    peer: null,
    message: 0,
    cause,
    label: `row ${id}`,
    eli5: "",
    expert: "",
    weight,
  };
}

const ids = (rows: readonly TraceRow[]): number[] => rows.map((other) => other.id);

describe("rows", () => {
  test("a fork removes the later rows, including the details", () => {
    const rows = new Rows();
    rows.replace(0, [row(1), row(2, 1, "detail"), row(3, 2), row(4, 3)]);
    rows.replace(3, [row(3, 1), row(4, 1, "detail"), row(5, 3)]);
    expect(ids(rows.all)).toEqual([1, 2, 3, 4, 5]);
    expect(ids(rows.notable)).toEqual([1, 3, 5]);
    expect(rows.find(3)?.cause).toBe(1);
  });

  test("a long run discards its oldest rows, and lookups in the rest still work", () => {
    const rows = new Rows(100);
    for (let id = 1; id <= 1_000; id++)
      rows.replace(id, [row(id, id - 1, id % 2 === 0 ? "detail" : "event")]);
    expect(rows.all.length).toBeLessThanOrEqual(110);
    expect(rows.all.at(-1)!.id).toBe(1_000);
    expect(rows.notable[0]!.id).toBeGreaterThanOrEqual(rows.all[0]!.id);
    expect(rows.find(1)).toBeNull();
    expect(rows.chain(1_000).at(-1)!.id).toBe(rows.all[0]!.id);
    rows.replace(950, [row(950)]);
    expect(rows.all.at(-1)!.id).toBe(950);
  });

  test("a branch from the start replaces every row", () => {
    const rows = new Rows();
    rows.replace(0, [row(1), row(2)]);
    rows.replace(0, [row(1)]);
    expect(ids(rows.all)).toEqual([1]);
    expect(rows.find(2)).toBeNull();
  });

  test("every change increases the revision", () => {
    const rows = new Rows();
    const before = rows.revision;
    rows.replace(0, []);
    expect(rows.revision).toBeGreaterThan(before);
  });

  test("IDs can have gaps", () => {
    const rows = [row(2), row(5), row(9)];
    expect([0, 2, 3, 9, 10].map((id) => firstFrom(rows, id))).toEqual([0, 0, 1, 2, 3]);
  });
});

describe("the chain of causes", () => {
  test("leads back to the root cause", () => {
    const rows = new Rows();
    rows.replace(0, [row(1), row(2, 1), row(3, 1), row(4, 3, "detail"), row(5, 4)]);
    expect(ids(rows.chain(5))).toEqual([5, 4, 3, 1]);
  });

  test("ends at an unknown cause or a cycle", () => {
    const rows = new Rows();
    rows.replace(0, [row(3, 1), row(4, 4), row(5, 6)]);
    expect(ids(rows.chain(3))).toEqual([3]);
    expect(ids(rows.chain(4))).toEqual([4]);
    expect(ids(rows.chain(5))).toEqual([5]);
    expect(rows.chain(99)).toEqual([]);
  });
});
