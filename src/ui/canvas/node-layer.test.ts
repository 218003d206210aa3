import { describe, expect, it } from "vitest";
import { NodeLayer } from "./node-layer.ts";
import type { RenderFrame } from "./renderer.ts";

function frameAt(time: number, view: object, more: object = {}): RenderFrame {
  const node = { id: "n1", status: "up", slow: 0, view: { cells: [], ...view } };
  const scene = {
    nodes: new Map([["n1", node]]),
    highlighted: [],
    playing: true,
    speed: 0.5,
    ...more,
  };
  return { time, scene, plan: { layout: { dots: false } } } as unknown as RenderFrame;
}

function changeAt1s(before: object, after: object, more: object = {}) {
  const layer = new NodeLayer();
  layer.update(frameAt(0, before), true);
  return { layer, ...layer.update(frameAt(1_000_000, after, more), false) };
}

describe("a change to a node", () => {
  it("fades in over 200 ms of playback, measured in simulated time", () => {
    const { layer, fading } = changeAt1s({ caption: "idle" }, { caption: "busy" });
    expect(fading).toEqual(["n1"]);
    expect([1_000_000, 1_050_000, 1_100_000].map((time) => layer.fades(time)[0]!.progress)).toEqual(
      [0, 0.75, 1],
    );
  });

  it.each([{ playing: false }, { reducedMotion: true }])("is immediate with %o", (more) => {
    const { layer, changed } = changeAt1s({ caption: "idle" }, { caption: "busy" }, more);
    expect([...changed]).toEqual(["n1"]);
    expect(layer.fades(1_000_000)).toEqual([]);
  });

  it("isn't repainted if only the inspector's rows differ", () => {
    expect(changeAt1s({ fields: [1] }, { fields: [2] }).changed.size).toBe(0);
  });

  it("is repainted until a new log entry has slid in", () => {
    const longer = { tapes: [{ first: 1, entries: [{}] }] };
    const { layer } = changeAt1s({ tapes: [{ first: 1, entries: [] }] }, longer);
    const repaints = [1_050_000, 1_100_000, 1_150_000].map(
      (time) => layer.update(frameAt(time, longer), false).changed.size,
    );
    expect(repaints).toEqual([1, 1, 0]);
  });
});
