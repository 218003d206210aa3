import { describe, expect, test } from "vitest";
import type { NodeFrame } from "../../worker/messages/frame.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import { emptyRun, type Run } from "./run.ts";
import { partitionPresets } from "./partition-presets.ts";

const places = { n1: 0.1, n2: 0.3, n3: 0.5, n4: 0.7, n5: 0.9, c1: 0.2, c2: 0.8 } as const;
const ids = Object.keys(places);
const kind = (id: string): string => (id.startsWith("c") ? "client" : "server");

function manifestOf(...names: readonly string[]): Manifest {
  return {
    nodes: names.map((id) => ({
      id,
      kind: kind(id),
      place: { x: places[id as keyof typeof places], y: 0.5 },
    })),
    links: names.flatMap((from) =>
      names
        .filter((to) => to !== from && !(kind(from) === "client" && kind(to) === "client"))
        .map((to) => ({ from, to })),
    ),
  } as unknown as Manifest;
}

function runOf(leader: string | null): Run {
  const nodes = ids.map((id) => {
    const view = { tone: id === leader ? "leader" : "follower" };
    return [id, { id, status: "up", view } as unknown as NodeFrame] as const;
  });
  return { ...emptyRun(), nodes: new Map(nodes) };
}

const all = manifestOf(...ids);
const script = (id: string, ...args: Parameters<typeof partitionPresets>): string | undefined =>
  partitionPresets(...args).find((split) => split.id === id)?.script;

describe("partition presets", () => {
  test("target the chosen node, or else the leader, or else the first server", () => {
    expect(script("isolate", all, runOf("n3"), null, null)).toBe(
      "partition n3 | n1 n2 n4 n5 c1 c2",
    );
    expect(script("isolate", all, runOf("n3"), "n5", null)).toMatch(/^partition n5 \|/);
    expect(script("isolate", all, runOf(null), null, null)).toMatch(/^partition n1 \|/);
  });

  test("put clients on both sides, and let a bridge node reach both", () => {
    expect(script("split-brain", all, runOf(null), null, null)).toBe(
      "partition n1 n2 c1 | n3 n4 n5 c2",
    );
    expect(script("bridge", all, runOf(null), "n3", null)).toBe("partition n1 n2 c1 | n4 n5 c2");
  });

  test("build the ring from servers only", () => {
    expect(script("ring", all, runOf(null), null, null)).toBe(
      "cut n1-n3; cut n1-n4; cut n2-n4; cut n2-n5; cut n3-n5",
    );
    expect(script("ring", manifestOf("n1", "n2", "n3"), runOf(null), null, null)).toBeUndefined();
  });

  test("cut a single pair, or all of a node's incoming links", () => {
    expect(script("all-but-one", all, runOf(null), "n2", "n4")).toBe("cut n2-n4");
    expect(script("all-but-one", all, runOf(null), "c1", "c2")).toBe("cut c1-n1");
    expect(script("deaf", manifestOf("n1", "n2", "c1"), runOf(null), "n2", null)).toBe(
      "cut n1>n2; cut c1>n2",
    );
  });

  test("heal existing cuts first, so that the result matches the label", () => {
    const run = runOf(null);
    const cut = { ...run, network: { ...run.network, cut: [{ from: "n1", to: "n2" }] } };
    expect(script("all-but-one", all, cut, "n2", "n4")).toBe("heal; cut n2-n4");
  });

  test("are empty for a single node", () => {
    expect(partitionPresets(manifestOf("n1"), runOf(null), null, null)).toEqual([]);
  });
});
