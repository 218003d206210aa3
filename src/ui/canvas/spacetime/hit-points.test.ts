import { describe, expect, test } from "vitest";
import type { TraceRow } from "../../../worker/messages/frame.ts";
import type { Manifest } from "../../../worker/messages/manifest.ts";
import { TraceIndex } from "./trace-index.ts";
import { layOut, xToTime, timeToX } from "./layout.ts";
import { hit, MOUSE, eventPosition } from "./hit-points.ts";
import type { SpacetimeScene, View } from "./view.ts";

const SECOND = 1_000_000;
const row = (id: number, time: number, kind: TraceRow["type"], more: Partial<TraceRow> = {}) =>
  ({
    ...{ id, time: time * SECOND, type: kind, node: "n1", peer: null, message: 0, cause: 0 },
    ...{ label: "", eli5: "", expert: "", weight: "detail" },
    ...more,
  }) as TraceRow;

const manifest = {
  nodes: ["n1", "n2", "n3"].map((id) => ({ id, kind: "server" })),
  charts: {},
} as unknown as Manifest;

function viewOf(rows: readonly TraceRow[]): View {
  const traceIndex = new TraceIndex(manifest);
  traceIndex.follow(rows, 1);
  return {
    traceIndex,
    scene: { manifest, time: 10 * SECOND, end: 10 * SECOND } as SpacetimeScene,
    layout: layOut(["n1", "n2", "n3"], 1_000, 240),
    range: { from: 0, span: 10 * SECOND },
    palette: {} as View["palette"],
    cone: null,
  };
}

const view = viewOf([
  row(1, 1, "send", { peer: "n3", message: 1 }),
  row(2, 3, "deliver", { node: "n3", peer: "n1", message: 1 }),
  row(3, 5, "send", { peer: "n2", message: 2 }),
  row(4, 6, "drop", { peer: "n2", message: 2, at: 0.5 }),
  row(5, 8, "intervention", { node: null }),
]);
const under = (x: number, y: number) => hit({ x, y }, view, MOUSE);
const [n1, n2, n3] = view.layout.tracks as [number, number, number];

describe("hit testing", () => {
  test("finds every event where it's drawn", () => {
    for (const event of view.traceIndex.rows) {
      const point = eventPosition(event, view)!;
      expect(under(point.x, point.y)).toEqual({ type: "event", id: event.id });
    }
  });

  test("finds a message along its line, and a dropped message only as far as it got", () => {
    const at = (time: number): number => timeToX(view.layout, view.range, time * SECOND);
    expect(under(at(2), (n1 + n3) / 2)).toEqual({ type: "message", id: 1 });
    expect(under(at(5.5), n1 + (n2 - n1) / 4)).toEqual({ type: "message", id: 2 });
    expect(under(at(6.5), n1 + (n2 - n1) * 0.75)).toBeNull();
  });

  test("finds a node along its band, and nothing between timelines", () => {
    const x = timeToX(view.layout, view.range, 9 * SECOND);
    expect(under(x, n2)).toEqual({ type: "node", id: "n2" });
    expect(under(x, (n2 + n3) / 2)).toBeNull();
    expect(under(2, n2)).toBeNull();
  });
});

test("converting a time to an x-coordinate and back gives the same time", () => {
  const { layout, range } = view;
  expect(xToTime(layout, range, timeToX(layout, range, 1_234_567))).toBeCloseTo(1_234_567, 3);
});
