/** Checks histories with known answers: Jepsen's etcd logs and Porcupine's key-value tests (anishathalye/porcupine, MIT). */
import { describe, expect, test } from "vitest";
import { check } from "../../src/checker/offline/check.ts";
import { readHistory } from "../../src/checker/formats/read-history.ts";
import { modelNamed } from "../../src/checker/models/index.ts";
import type { History } from "../../src/checker/operation.ts";
import { allKeys } from "../../src/checker/offline/sequential/all-keys.ts";
import { bruteForce } from "../../src/checker/testing/oracle.ts";
import { listCases, readCase } from "./cases.ts";

const expected = readCase("linearizability/expected.tsv")
  .trim()
  .split("\n")
  .slice(1)
  .map((row) => row.split("\t"))
  .filter(([, model]) => model === "cas-register")
  .map((row) => ({ name: row[0]!, answer: row.at(-1) === "True" ? "yes" : "no" }));

function open(path: string): History {
  return readHistory(readCase(`linearizability/${path}`), { failedCas: "mismatch" }).history;
}

describe("external histories", () => {
  test("every Jepsen history has an expected answer", () => {
    expect(expected.map(({ name }) => `${name}.log`).sort()).toEqual(
      listCases("linearizability/jepsen"),
    );
  });

  test.each(expected)("$name is $answer", ({ name, answer }) => {
    const history = open(`jepsen/${name}.log`);
    expect(history.model).toBe("cas-register");
    const verdict = check(history);
    expect(verdict.answer).toBe(answer);
    if (verdict.answer !== "no") return;
    // The operations that the checker reports as evidence must be nonlinearizable even without the rest of the history.
    const alone = verdict.evidence!.map((id) => history.operations[id]!);
    expect(alone.length).toBeGreaterThan(0);
    expect(alone.map((op) => op.id)).toContain(verdict.last);
    if (alone.length <= 8)
      expect(bruteForce(alone, modelNamed("cas-register")!, "real time")).toBe(false);
  });

  const stores = listCases("linearizability/kv");
  test.each(stores)("%s", (name) => {
    const history = open(`kv/${name}`);
    const model = modelNamed("key-value")!;
    expect(history.model).toBe("key-value");
    const answer = name.includes("-ok") ? "yes" : "no";
    expect(check(history, { model }).answer).toBe(answer);
    // Also check all keys together, but only for linearizable histories, because it's slow for the others.
    if (answer === "yes") expect(check(history, { model: allKeys(model) }).answer).toBe(answer);
  });
});
