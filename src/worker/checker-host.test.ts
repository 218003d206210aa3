import { describe, expect, test } from "vitest";
import type { CheckerReply, CheckerRequest } from "./messages/checking.ts";
import type { ClientOperation } from "./messages/index.ts";
import { answer } from "./checker-host.ts";

function replies(request: CheckerRequest, now = () => 0): readonly CheckerReply[] {
  const sent: CheckerReply[] = [];
  answer(request, (reply) => sent.push(reply), now);
  return sent;
}

function reply<K extends CheckerReply["type"]>(sent: readonly CheckerReply[], type: K) {
  const found = sent.find((candidate) => candidate.type === type);
  if (!found)
    throw new Error(`${type} was not sent; got ${sent.map((other) => other.type).join(", ")}`);
  return found as Extract<CheckerReply, { type: K }>;
}

function operation(
  client: string,
  f: "read" | "write",
  value: number,
  called: number,
  returned: number | null,
): ClientOperation {
  return {
    client,
    operation: f === "write" ? { f, key: "x", value } : { f, key: "x" },
    called,
    returned,
    outcome: returned === null ? null : "ok",
    value,
  };
}

/** c2 reads 1 although a later write of 2 had been acknowledged. */
const STALE = [
  operation("c1", "write", 1, 0, 1),
  operation("c1", "write", 2, 2, 3),
  operation("c2", "read", 1, 4, 5),
];

const LOG = `INFO jepsen.util - 0 :invoke :write 1
INFO jepsen.util - 0 :ok :write 1
INFO jepsen.util - 0 :invoke :write 2
INFO jepsen.util - 0 :ok :write 2
INFO jepsen.util - 1 :invoke :read nil
INFO jepsen.util - 1 :ok :read 1
`;

describe("checking a run", () => {
  test("a stale read violates only linearizability", () => {
    const { lattice, completed, excerpt } = reply(
      replies({ type: "lattice", operations: STALE }),
      "status",
    );
    const answers = new Map(lattice.map((result) => [result.consistency, result.answer]));
    expect(answers.get("linearizable")).toBe("no");
    expect(answers.get("sequential")).toBe("yes");
    expect(answers.get("causal")).toBe("yes");
    expect(completed).toBe(3);
    expect(excerpt.operations).toHaveLength(3);
    const sent = lattice.find((result) => result.consistency === "linearizable")!.verdict!;
    expect(sent.evidence).toContain(2);
    expect(sent.eli5).toContain("c2 read 1");
  });

  test("a pending operation doesn't count as completed and may have taken effect", () => {
    const { lattice, completed } = reply(
      replies({ type: "lattice", operations: [operation("c1", "write", 1, 0, null)] }),
      "status",
    );
    expect(completed).toBe(0);
    expect(lattice[0]!.answer).toBe("yes");
  });

  test("checks nothing if no model supports the clients' operations", () => {
    const unsupported = { ...operation("c1", "read", 1, 0, 1), operation: { f: "book" } };
    const { lattice, completed } = reply(
      replies({ type: "lattice", operations: [unsupported] }),
      "status",
    );
    expect(lattice).toEqual([]);
    expect(completed).toBe(1);
  });

  test("the excerpt of a long run is shortened but always includes the evidence", () => {
    const later = Array.from({ length: 900 }, (_, i) =>
      operation("c3", "write", 10 + i, 10 + 2 * i, 11 + 2 * i),
    );
    const { excerpt, lattice } = reply(
      replies({ type: "lattice", operations: [...STALE, ...later] }),
      "status",
    );
    expect(excerpt.of).toBe(903);
    expect(excerpt.operations.length).toBeLessThan(400);
    const shown = new Set(excerpt.operations.map((op) => op.id));
    for (const id of lattice.flatMap((result) => result.verdict?.evidence ?? []))
      expect(shown.has(id), `evidence ${id}`).toBe(true);
  });
});

describe("checking a history given as text", () => {
  test("reports the detected format and the available checks", () => {
    const read = reply(replies({ type: "read", text: LOG, parseOptions: {} }), "read");
    expect(read).toMatchObject({ format: "Jepsen log", operations: 3, processes: 2 });
    expect(read.model).toBe("register");
    expect(read.note).toContain("register");
    expect(read.models.map(({ id }) => id)).toContain("cas-register");
    expect(read.models.map(({ id }) => id)).not.toContain("queue");
    expect(read.questions[0]).toBe("linearizable");
  });

  test("runs the default check and then all the others", () => {
    const sent = replies({ type: "check", text: LOG, parseOptions: {}, consistency: null });
    const { verdict, excerpt } = reply(sent, "verdict");
    expect(verdict).toMatchObject({ consistency: "linearizable", answer: "no" });
    expect(excerpt.operations.map((op) => op.line)).toEqual([1, 3, 5]);
    const { lattice } = reply(sent, "lattice");
    expect(lattice.length).toBeGreaterThan(3);
    expect(lattice.find((result) => result.consistency === "linearizable")?.verdict).toBe(verdict);
  });

  test("checks the requested consistency model", () => {
    const sent = replies({
      type: "check",
      text: LOG,
      parseOptions: { model: "register" },
      consistency: "sequential",
    });
    expect(reply(sent, "verdict").verdict).toMatchObject({
      consistency: "sequential",
      answer: "yes",
    });
  });

  test("rejects text that isn't a history", () => {
    const sent = replies({ type: "read", text: "dear diary", parseOptions: {} });
    expect(sent).toHaveLength(1);
    expect(reply(sent, "refused").sentence).toContain("supported formats are");
  });

  test("rejects a malformed history with the line number", () => {
    const text = LOG.replace(":invoke :read nil", ":ok :read 1");
    expect(reply(replies({ type: "read", text, parseOptions: {} }), "refused").line).toBe(5);
  });

  test("rejects a model that doesn't support the history's functions", () => {
    const sent = replies({
      type: "check",
      text: LOG,
      parseOptions: { model: "queue" },
      consistency: null,
    });
    expect(reply(sent, "refused").sentence).toContain("queue");
  });
});

test("applies a deadline to every check except the requested one", () => {
  const text = "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :ok :read nil";
  let minutes = 0;
  const sent = replies(
    { type: "check", text, parseOptions: {}, consistency: "linearizable" },
    () => 60_000 * minutes++,
  );
  expect(reply(sent, "verdict").verdict.answer).toBe("no");
  expect(
    reply(sent, "lattice").lattice.find(({ consistency }) => consistency === "causal")?.answer,
  ).toBe("unknown");
});
