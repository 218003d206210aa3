import { describe, expect, it } from "vitest";
import { movingAreas } from "./moving-areas.ts";
import type { RenderFrame } from "./renderer.ts";

function frameWith(parts: object, scene: object = {}): RenderFrame {
  return {
    scene: { playing: true, ...scene },
    plan: { layout: { r: 30, scale: 1, dots: false } },
    marks: [],
    ghosts: [],
    pulses: [],
    ...parts,
  } as unknown as RenderFrame;
}

describe("the moving areas of a frame", () => {
  it("cover the dials, envelopes, pills, and lost messages, with room for streaks", () => {
    const dial = { x: 1, y: 2, width: 3, height: 4 };
    const pill = { x: 200, y: 50, width: 100, height: 24 };
    const frame = frameWith({
      marks: [
        { x: 100, y: 100 },
        { x: 210, y: 60, pill },
      ],
      ghosts: [{ mark: { x: 400, y: 100 } }],
    });
    expect(movingAreas(frame, [dial])).toEqual([
      dial,
      { x: 72, y: 72, width: 56, height: 56 },
      { x: 172, y: 22, width: 156, height: 80 },
      { x: 372, y: 72, width: 56, height: 56 },
    ]);
  });

  it.each([
    [{}, { playing: false }],
    [{}, { pointed: {} }],
    [{}, { selected: {} }],
    [{}, { hashRing: {} }],
    [{ stroke: {} }, {}],
    [{ dragPreview: {} }, {}],
    [{ cutTarget: {} }, {}],
    [{ pulses: [{}] }, {}],
    [{ marks: [{ inFlood: true }] }, {}],
    [{ plan: { layout: { dots: true } } }, {}],
  ])("are unknown with %o and %o", (parts, scene) => {
    expect(movingAreas(frameWith(parts, scene), [])).toBeNull();
  });
});
