import { expect, test } from "vitest";
import type { Hop, Player, Table } from "../../../../protocols/swim/table.ts";
import { summaryOf, unpickedIn } from "./summary.ts";

const playerOf = (id: string, rejoins: number): Player => ({
  id,
  status: "up",
  list: [],
  incarnation: 0,
  rejoins,
  awaits: null,
});

/** Creates a table of three players, who send to these targets in order. */
const tableOf = (kind: Hop["kind"], targets: readonly string[], rejoins = 0): Table => ({
  players: ["n1", "n2", "n3"].map((id) => playerOf(id, rejoins)),
  hops: targets.map((to, i) => ({ from: `n${i + 1}`, to, kind, fate: "arrived" })),
  carriers: [],
  watched: [],
  timeout: 1,
  isLab: false,
});

test("a player counts as not picked only after everyone has pinged", () => {
  expect(unpickedIn(tableOf("ping", ["n2", "n1"]))).toEqual([]);
  expect(unpickedIn(tableOf("ping", ["n2", "n1", "n1"]))).toEqual(["n3"]);
});

test("the summary counts the hosts and adds up the fees", () => {
  const summary = summaryOf(tableOf("host", ["n1", "n1", "n3"], 1), false);
  expect(summary.map(({ text }) => text)).toEqual(["2 hosts", "$60 in fees"]);
});
