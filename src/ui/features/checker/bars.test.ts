import { describe, expect, test } from "vitest";
import type { HistoryOperation } from "../../../worker/messages/checking.ts";
import { layOutBars } from "./bars.ts";
import { operationText, outcomeText } from "./labels.ts";

function op(
  id: number,
  process: string,
  called: number,
  returned: number | null,
): HistoryOperation {
  return {
    id,
    process,
    f: "write",
    key: "x",
    input: id,
    output: undefined,
    outcome: returned === null ? "unknown" : "ok",
    called,
    returned,
  };
}

describe("bars", () => {
  const operations = [op(0, "c2", 0, 1), op(1, "c1", 2, null), op(2, "c1", 6, 10)];

  test("appear in call order on the row of the calling client", () => {
    const { lines, narrow, timed } = layOutBars(operations, null, null);
    expect(lines.map((line) => line.process)).toEqual(["c1", "c2"]);
    expect(lines[0]!.bars.map((bar) => bar.op.id)).toEqual([1, 2]);
    expect(narrow).toBeGreaterThan(0.3);
    expect(timed).toBe(false);
  });

  test("with an unknown outcome extend to the next bar in the row", () => {
    const { lines } = layOutBars(operations, null, null);
    const [open, next] = lines[0]!.bars;
    expect(open!.to).toBe(next!.from);
  });

  test("are numbered by their position in the evidence or in the witness order", () => {
    const baseVerdict = { consistency: "linearizable", eli5: "", expert: "", explored: 0 } as const;
    const no = layOutBars(operations, { ...baseVerdict, answer: "no", evidence: [2, 0] }, null);
    expect(no.lines.flatMap((line) => line.bars.map((bar) => bar.evidenceNumber))).toEqual([
      null,
      1,
      2,
    ]);
    const yes = layOutBars(operations, { ...baseVerdict, answer: "yes", witness: [0, 2, 1] }, null);
    expect(yes.lines.flatMap((line) => line.bars.map((bar) => bar.order))).toEqual([3, 2, 1]);
  });

  test("from a run use simulated time, and the axis reaches the playhead", () => {
    const timed = operations.map((operation) => ({
      ...operation,
      time: { called: operation.called * 10, returned: operation.returned === null ? null : 10 },
    }));
    const { from, to, timed: isTimed } = layOutBars(timed, null, 200);
    expect(isTimed).toBe(true);
    expect(from).toBe(0);
    expect(to).toBeGreaterThanOrEqual(200);
  });
});

describe("operation labels", () => {
  const base = op(0, "c1", 0, 1);
  test.each([
    [{ ...base, input: 2 }, "write x 2"],
    [{ ...base, f: "read", input: null, output: 1 }, "read x → 1"],
    [{ ...base, f: "read", input: null, output: null }, "read x → nothing"],
    [{ ...base, f: "cas", input: [1, 2], key: null, output: true }, "cas 1 to 2 → true"],
    [
      {
        ...base,
        f: "txn",
        input: null,
        output: [
          ["append", "x", 1],
          ["r", "y", [1, 2]],
        ],
      },
      "append x 1, r y [1,2]",
    ],
  ])("show the request and the response", (given, words) => {
    expect(operationText(given)).toBe(words);
  });

  test("show the outcome unless the operation succeeded", () => {
    expect(outcomeText(base)).toBe("");
    expect(outcomeText({ ...base, outcome: "fail" })).toBe("failed");
    expect(outcomeText({ ...base, outcome: "unknown" })).toBe("outcome unknown");
    expect(outcomeText({ ...base, outcome: "unknown", returned: null })).toBe("no answer yet");
  });
});
