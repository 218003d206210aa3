import { describe, expect, test } from "vitest";
import { createRename } from "../../../sim/text/rename.ts";
import type { TraceRow } from "../../../worker/messages/frame.ts";
import { sequenceText } from "./sequence-text.ts";

function row(changes: Partial<TraceRow> & Pick<TraceRow, "id" | "type" | "time">): TraceRow {
  return {
    node: "n1",
    peer: null,
    message: 0,
    cause: 0,
    label: "",
    eli5: "",
    expert: "",
    weight: "detail",
    ...changes,
  };
}

const ROWS: readonly TraceRow[] = [
  row({ id: 1, type: "send", time: 10, peer: "n2", label: "RequestVote 2" }),
  row({ id: 2, type: "deliver", time: 20, node: "n2", peer: "n1", label: "RequestVote 2" }),
  row({ id: 3, type: "drop", time: 30, node: "n1", peer: "n3", label: "RequestVote 2; lost #1" }),
  row({ id: 4, type: "log", time: 40, node: "n1", label: "n1 leads", weight: "turn" }),
  row({ id: 5, type: "crash", time: 50, node: "n3", label: "crash" }),
  row({ id: 6, type: "deliver", time: 99, node: "n2", peer: "n1", label: "too late" }),
];

describe("a sequence diagram's text", () => {
  test("has the range's deliveries, drops, key events, and crashes, with nodes in the given order", () => {
    expect(sequenceText(["n3", "n1", "n2"], ROWS, { from: 0, to: 60 })).toBe(
      [
        "sequenceDiagram",
        "  participant n3",
        "  participant n1",
        "  participant n2",
        "  n1->>n2: RequestVote 2",
        "  n1-xn3: RequestVote 2, lost 1",
        "  Note over n1: n1 leads",
        "  Note over n3: crash",
        "",
      ].join("\n"),
    );
  });

  test("lists only the nodes that participate", () => {
    const text = sequenceText(["n1", "n2", "n3"], ROWS, { from: 15, to: 25 });
    expect(text).not.toContain("n3");
  });
});

test("a value cannot become a directive", () => {
  const rows = [row({ id: 1, type: "deliver", time: 1, peer: "n2", label: "x = %#%{wrap}%%" })];
  expect(sequenceText(["n1", "n2"], rows, { from: 0, to: 9 })).toContain(
    "x = #37;#37;{wrap}#37;#37;",
  );
});

test("participants and labels have display names", () => {
  const text = sequenceText(
    ["n1"],
    ROWS,
    { from: 40, to: 40 },
    createRename(new Map([["n1", "Web 1"]])),
  );
  expect(text).toContain("participant n1 as Web 1\n  Note over n1: Web 1 leads");
});
