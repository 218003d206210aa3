import { describe, expect, it } from "vitest";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import type { TraceEvent } from "../sim/trace.ts";
import { OutcomeTracker } from "./outcomes.ts";

const scenario = {
  nodes: [{ id: "c1", kind: "client" }],
  keys: ["x"],
  renderers: {
    client: {
      answer: ({ value }: { value: unknown }) =>
        value === "cached" ? { service: "degraded" } : {},
    },
  },
} as unknown as LessonScenario;

const read = (outcome: string, value?: string, data?: object) => ({
  type: "return",
  node: "c1",
  data: { operation: { f: "read", key: "x" }, outcome, value, data },
});
const events = [
  read("ok", "Park"),
  read("ok", "Zoo"),
  { type: "remark", node: "c1", data: { word: "stale" } },
  read("ok", "cached"),
  read("unknown", undefined, { answered: false }),
] as unknown as TraceEvent[];
const trace = { get: (id: number) => events[id - 1] ?? null };

function after(...positions: number[]) {
  const tracker = new OutcomeTracker(scenario);
  for (const last of positions) tracker.advance(trace, last, false);
  return tracker.of("c1");
}

describe("outcomes", () => {
  it("say what the user got", () => {
    expect(after(1)?.latest).toEqual({ service: "served", text: "Read: Park" });
    expect(after(5)?.latest).toEqual({ service: "failed", text: "No answer", note: "read x" });
  });

  it("are degraded by a remark or by the renderer", () => {
    expect(after(3)?.latest).toEqual({ service: "degraded", text: "Read: Zoo", note: "stale" });
    expect(after(5)?.recent).toEqual(["served", "degraded", "degraded", "failed"]);
  });

  it("don't depend on how the playhead got there", () => {
    expect(after(1, 2, 3, 4, 5)).toEqual(after(5));
    expect(after(5, 2)).toEqual(after(2));
    expect(after(5, 0)).toBeUndefined();
  });
});
