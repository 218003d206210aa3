import { expect, test } from "vitest";
import type { NodeFrame } from "../../../worker/messages/frame.ts";
import type { NodeInfo } from "../../../worker/messages/manifest.ts";
import { anatomyOf, closeGaps } from "./anatomy.ts";

function slotsOf(body: "user" | "server", view: Partial<NodeFrame["view"]>) {
  const room = { rows: 4, tickets: true, status: 1 } as const;
  const info: NodeInfo = { id: "n1", kind: "peer", body, room, place: { x: 0, y: 0 } };
  const anatomy = anatomyOf(info, "Cat", "full");
  return { body: anatomy.body, ...closeGaps(anatomy, view as NodeFrame["view"]).slots };
}

test("a person's tickets and status line follow the last row", () => {
  const rows = [{ value: "Oslo" }];
  const bare = slotsOf("user", { rows });
  expect(bare.status!.y).toBe(bare.rows!.y + bare.rows!.height / 4);
  const { tickets, status } = slotsOf("user", { rows, tickets: [{ text: "Oslo" }] });
  expect([tickets!.y, status!.y]).toEqual([bare.status!.y, bare.status!.y + tickets!.height]);
});

test("a server's status line moves up to its body, and not into its empty rows", () => {
  const { body, status } = slotsOf("server", {});
  expect(status!.y).toBe(body.y + body.height + 6);
});
