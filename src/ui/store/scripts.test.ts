import { describe, expect, test } from "vitest";
import { emptyRun, type Run } from "./run.ts";
import {
  clientLine,
  clientRequests,
  cutOrHeal,
  freshScript,
  partitionLine,
  parseScriptTime,
} from "./scripts.ts";

const cutRun = (...cut: { from: string; to: string }[]): Run => {
  const run = emptyRun();
  return { ...run, network: { ...run.network, cut } };
};

describe("script lines for the page's controls", () => {
  test("a link is healed only when it is cut both ways", () => {
    const one = { from: "n1", to: "n2" };
    const other = { from: "n2", to: "n1" };
    expect(cutOrHeal(cutRun(), "n1", "n2")).toBe("cut n1-n2");
    expect(cutOrHeal(cutRun(one), "n1", "n2")).toBe("cut n1-n2");
    expect(cutOrHeal(cutRun(one, other), "n1", "n2")).toBe("heal n1-n2");
  });

  test("a partition needs at least two nonempty sides", () => {
    expect(partitionLine([["n1"], []])).toBeNull();
    expect(partitionLine([["n1", "n2"], [], ["n3"]])).toBe("partition n1 n2 | n3");
  });

  test("a client line has only the arguments that its operation takes", () => {
    const given = { client: "c1", key: "x", value: "1", via: null };
    const read = { f: "read", label: "Read", arguments: ["key"] } as const;
    const write = { f: "write", label: "Write", arguments: ["key", "value"] } as const;
    expect(clientLine({ ...given, f: "read" }, read)).toBe("client c1 read x");
    expect(clientLine({ ...given, f: "write" }, write)).toBe("client c1 write x 1");
    const lines = ["client c1 write x 1", "client c2 read x via n3"];
    const requests = clientRequests(
      ["at 1s cut n1-n2", `at 2s ${lines[0]}`, lines[1]!],
      [read, write],
    );
    expect(requests.map((request, i) => clientLine(request, [write, read][i]!))).toEqual(lines);
  });

  test("a new run's script includes only nondefault settings", () => {
    expect(freshScript("cap", 3, null, null)).toBe("scenario cap\nseed 3\n");
  });

  test("times are parsed with their unit", () => {
    expect(parseScriptTime("3s")).toBe(3_000_000);
    expect(parseScriptTime("2.5ms")).toBe(2_500);
    expect(parseScriptTime("3")).toBeNull();
    expect(parseScriptTime("soon")).toBeNull();
  });
});
