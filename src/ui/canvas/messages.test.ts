import { describe, expect, it } from "vitest";
import type { PacketFrame } from "../../worker/messages/frame.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import { layOut } from "./layout.ts";
import { positionMessages, progressAt, streamTags } from "./messages.ts";
import { pathsOf, pairsOf } from "./link-paths.ts";

function packet(more: Partial<PacketFrame> = {}): PacketFrame {
  return {
    id: 1,
    from: "n1",
    to: "n2",
    type: "AppendEntries",
    view: { glyph: "square", tone: "leader", label: "AppendEntries", fields: [] },
    sent: 0,
    since: 1_000,
    progress: 0.2,
    arrives: 5_000,
    waits: null,
    cause: 0,
    ...more,
  };
}

const manifest = {
  nodes: [
    { id: "n1", kind: "server", place: { x: 0.2, y: 0.5 } },
    { id: "n2", kind: "server", place: { x: 0.8, y: 0.5 } },
  ],
  links: [
    { from: "n1", to: "n2" },
    { from: "n2", to: "n1" },
  ],
} as unknown as Manifest;
const layout = layOut(manifest.nodes, 1000, 400, false);
const paths = pathsOf(pairsOf(manifest), layout);
const marks = (...packets: PacketFrame[]): ReturnType<typeof positionMessages> =>
  positionMessages(packets, paths, 3_000, layout.r, 8, null);

describe("a message's position", () => {
  it("moves toward the receiver at a constant speed", () => {
    expect(progressAt(packet(), 1_000, null)).toBeCloseTo(0.2);
    expect(progressAt(packet(), 3_000, null)).toBeCloseTo(0.6);
    expect(progressAt(packet(), 5_000, null)).toBe(1);
  });

  it("neither starts early nor overshoots", () => {
    expect(progressAt(packet(), 0, null)).toBeCloseTo(0.2);
    expect(progressAt(packet(), 9_000, null)).toBe(1);
    expect(progressAt(packet({ since: 5_000 }), 5_000, null)).toBe(1);
  });

  it("advances in steps when motion is reduced", () => {
    expect(progressAt(packet(), 3_000, 5)).toBeCloseTo(0.6);
    expect(progressAt(packet(), 2_900, 5)).toBeCloseTo(0.4);
  });

  it("is to the right of the link, which keeps the two directions apart", () => {
    const [there, back] = marks(packet(), packet({ id: 2, from: "n2", to: "n1" }));
    expect(there!.dx).toBeCloseTo(1);
    expect(back!.dx).toBeCloseTo(-1);
    expect(there!.y).toBeGreaterThan(back!.y);
  });

  it("is in a queue in front of the receiver while the message waits", () => {
    const waits = [1, 2, 3].map((id) => packet({ id, waits: "user" }));
    const points = marks(...waits).map((mark) => mark.x);
    expect(points[0]).toBeGreaterThan(points[1]!);
    expect(points[1]).toBeGreaterThan(points[2]!);
    expect(points[0]).toBeLessThan(layout.positions.get("n2")!.x);
  });

  it("is missing if the link doesn't exist", () => {
    expect(marks(packet({ to: "n9" }))).toEqual([]);
  });
});

it("labels a stream with the number of its messages", () => {
  const burst = (count: number) => Array.from({ length: count }, (_, id) => packet({ id }));
  const texts = (packets: PacketFrame[]) => streamTags(marks(...packets)).map(({ text }) => text);
  const other = packet({ id: 99, view: { ...packet().view, label: "Vote" } });
  expect(texts(burst(5))).toEqual([]);
  expect(texts(burst(10))).toEqual(["10 × AppendEntries"]);
  expect(texts([...burst(10), other])).toEqual(["11 messages"]);
});
