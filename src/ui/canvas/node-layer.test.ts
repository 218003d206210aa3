import { describe, expect, it } from "vitest";
import type { NodePosition } from "./layout.ts";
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

  it.each([{ playing: false }, { reducedMotion: true }, { lagging: true }, { extension: {} }])(
    "is immediate with %o",
    (more) => {
      const { layer, changed } = changeAt1s({ caption: "idle" }, { caption: "busy" }, more);
      expect([...changed]).toEqual(["n1"]);
      expect(layer.fades(1_000_000)).toEqual([]);
    },
  );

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

describe("the repainted area of a node with its own crowd", () => {
  /** Returns the area's left and right edges after the status line changes and the outcomes become `recent`. */
  function edges(recent: readonly string[], crowdX: number) {
    const nodesWith = (caption: string, outcomes: object) => ({
      nodes: new Map([["n1", { id: "n1", view: { cells: [], caption }, outcomes }]]),
    });
    const layer = new NodeLayer();
    layer.update(frameAt(0, {}, nodesWith("idle", { recent: ["served"] })), true);
    layer.update(frameAt(1, {}, nodesWith("busy", { recent })), false);
    const { x, width } = layer.changedBox({
      id: "n1",
      x: 300,
      scale: 1,
      footprint: { x: 50, y: 0, width: 310, height: 150 },
      anatomy: { body: { x: -60 }, slots: { crowd: { x: crowdX, width: 140 } } },
    } as unknown as NodePosition);
    return [x, x + width];
  }

  it("leaves out the crowd unless its outcomes changed", () => {
    expect(edges(["served"], -250)).toEqual([190, 366]);
    expect(edges(["served", "failed"], -250)).toEqual([44, 366]);
  });

  it("includes a crowd that stands above the body", () => {
    expect(edges(["served"], -80)).toEqual([44, 366]);
  });
});

describe("dragging the playhead", () => {
  const dragging = { playing: false, scrubbing: true };
  /** Drags from 1 s to each of the times, across a change, and returns the fade's progress at each. */
  function drag(times: readonly number[], last: object = dragging) {
    const layer = new NodeLayer();
    layer.update(frameAt(1_000_000, { caption: "idle" }, dragging), true);
    return times.map((time, i) => {
      layer.update(
        frameAt(time, { caption: "busy" }, i === times.length - 1 ? last : dragging),
        false,
      );
      return layer.fades(time)[0]?.progress;
    });
  }

  it("shows a transition in either direction, and holds it while the playhead does", () => {
    expect(drag([1_050_000, 1_050_000, 1_100_000])).toEqual([0.75, 0.75, undefined]);
    expect(drag([950_000, 950_000, 900_000])).toEqual([0.75, 0.75, undefined]);
  });

  it("shows the settled state after a long jump and on release", () => {
    expect(drag([3_000_000])).toEqual([undefined]);
    expect(drag([1_050_000, 1_050_000], { playing: false })).toEqual([0.75, undefined]);
  });
});
