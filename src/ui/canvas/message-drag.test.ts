import { describe, expect, it } from "vitest";
import type { PacketFrame, NetworkFrame } from "../../worker/messages/frame.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import { createDragState, dragIntentAt, type DragIntent } from "./message-drag.ts";
import { layOut } from "./layout.ts";
import { pathsOf, pairsOf, pointOn } from "./link-paths.ts";

const manifest = {
  nodes: [
    { id: "n1", kind: "server", place: { x: 0.15, y: 0.5 } },
    { id: "n2", kind: "server", place: { x: 0.85, y: 0.5 } },
  ],
  links: [
    { from: "n1", to: "n2" },
    { from: "n2", to: "n1" },
  ],
} as unknown as Manifest;
const layout = layOut(manifest.nodes, 1000, 400, false);
const path = pathsOf(pairsOf(manifest), layout).get("n1-n2")!;
const usual = { latency: "100ms", loss: 0, duplication: 0, order: "any" } as const;

/** Returns a message with a latency of 100 ms. The tests pick it up halfway through its trip. */
function packet(more: Partial<PacketFrame> = {}): PacketFrame {
  return {
    id: 17,
    from: "n1",
    to: "n2",
    type: "AppendEntries",
    view: { glyph: "square", tone: "leader", label: "AppendEntries", fields: [] },
    sent: 0,
    since: 0,
    progress: 0,
    arrives: 100_000,
    waits: null,
    cause: 0,
    ...more,
  };
}

/** Picks up the message at the link's midpoint and drags it to the fraction `to`, `off` pixels away from the link. */
function dragged(
  to: number,
  off = 0,
  more: {
    readonly packet?: Partial<PacketFrame>;
    readonly others?: readonly PacketFrame[];
    readonly order?: "any" | "fifo";
    readonly copy?: boolean;
  } = {},
): DragIntent {
  const taken = packet(more.packet);
  const from = pointOn(path, 0.5);
  const at = pointOn(path, to);
  const dragState = createDragState(taken, path, from, 50_000, layout);
  const network = {
    conditions: [{ from: "n1", to: "n2", ...usual, order: more.order ?? "any", usual: null }],
  } as unknown as NetworkFrame;
  return dragIntentAt(dragState, { x: at.x, y: at.y + off }, more.copy ?? false, {
    time: 50_000,
    layout,
    packets: [taken, ...(more.others ?? [])],
    network,
  });
}

describe("a dragged message", () => {
  it("arrives sooner when dragged forward and later when dragged back", () => {
    expect(dragged(0.8)).toMatchObject({ action: "move m17 80%", label: "30 ms sooner" });
    expect(dragged(0.2)).toMatchObject({ action: "move m17 20%", label: "30 ms later" });
    expect(dragged(0.5)).toMatchObject({ does: "nothing", action: null });
  });

  it("is delivered at the far end, dropped away from its link, and duplicated with a modifier key", () => {
    expect(dragged(1)).toMatchObject({ action: "deliver m17", label: "deliver, 50 ms sooner" });
    expect(dragged(0.6, 30)).toMatchObject({ does: "move" });
    expect(dragged(0.7, 120)).toMatchObject({ action: "drop m17", label: "drop" });
    expect(dragged(0.6, 0, { copy: true })).toMatchObject({ action: "duplicate m17" });
  });

  it("is duplicated on the ×2 target beside its link", () => {
    const dragState = createDragState(packet(), path, pointOn(path, 0.5), 50_000, layout);
    expect(dragged(0.5, dragState.duplicateTarget.y - pointOn(path, 0.5).y)).toMatchObject({
      does: "duplicate",
    });
  });

  it("names the message that it overtakes or falls behind", () => {
    const ahead = packet({ id: 16, arrives: 80_000 });
    expect(dragged(0.8, 0, { others: [ahead] }).label).toBe("30 ms sooner, before m16");
    const behind = packet({ id: 18, arrives: 120_000 });
    expect(dragged(0.2, 0, { others: [behind] }).label).toBe("30 ms later, after m18");
  });

  it("can't overtake on a FIFO link", () => {
    const ahead = packet({ id: 16, arrives: 100_000 });
    expect(dragged(0.8, 0, { others: [ahead], order: "fifo" }).label).toBe(
      "can’t overtake on a FIFO link",
    );
  });

  it("goes back in flight if it was waiting", () => {
    const waits = { waits: "user", since: 40_000, progress: 1 } as const;
    const dragState = createDragState(packet(waits), path, pointOn(path, 0.98), 50_000, layout);
    const intent = dragIntentAt(dragState, pointOn(path, 0.38), false, {
      time: 50_000,
      layout,
      packets: [],
      network: { conditions: [] } as unknown as NetworkFrame,
    });
    expect(intent).toMatchObject({ action: "move m17 40%", label: "arrives in 60 ms" });
  });
});
