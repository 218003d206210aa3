import { expect, test } from "vitest";
import type { Round } from "../../../../protocols/dynamo/pictures.ts";
import { erasedAt } from "./erased.ts";

const write: Round = {
  ...{ client: "c2", op: 1, isWrite: true, coordinator: "n3", need: 2, city: "Lima" },
  ...{ heard: { n1: "Lima", n3: "Lima" }, kept: { n1: "Oslo" }, stage: "done", isOver: true },
};

const erased = (id: string, city: string, round = write) =>
  erasedAt({ id, city, isStandIn: false, stamp: 0, owes: [] }, { rounds: [round], home: "Lima" });

test("only a replica that stored an acknowledged address can erase it", () => {
  expect(["n1", "n2", "n3"].map((id) => erased(id, "Oslo"))).toEqual([
    undefined,
    undefined,
    "Lima",
  ]);
  expect(erased("n3", "Lima")).toBeUndefined();
  expect(erased("n3", "Oslo", { ...write, stage: "failed" })).toBeUndefined();
});
