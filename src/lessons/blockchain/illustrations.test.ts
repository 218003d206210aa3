import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Merkle } from "../../protocols/nakamoto/merkle.ts";
import { hashOf } from "../../protocols/nakamoto/puzzle.ts";
import type { Town } from "../../protocols/nakamoto/town.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const factsAt = (run: string, seconds: number, id: string) =>
  (figureOf(play(scenario, `${run}.txt`, seconds), id) as Illustration<Town>).facts;

test("only the miner that found the block has a hash below the target", () => {
  const winners = (seconds: number) =>
    factsAt("2-nobody-in-charge", seconds, "lottery").miners.filter(
      ({ ticket }) => ticket !== null && Number(ticket.hash) < 100,
    );
  expect(winners(1.4)).toEqual([]);
  expect(winners(1.56)).toMatchObject([{ id: "m5", hasWon: true }]);
});

test("the shop's ledger hides the secret block until it replaces the payment", () => {
  const marks = (seconds: number, id: string) =>
    factsAt("5-one-coin-twice", seconds, id).blocks.flatMap(({ mark }) => mark ?? []);
  expect(marks(6.25, "town")).toEqual(["pays shop", "pays self"]);
  expect(marks(6.25, "ledger")).toEqual(["pays shop"]);
  expect(marks(6.25, "published")).toEqual(["pays shop"]);
  expect(marks(6.82, "ledger")).toEqual(["pays shop", "pays self"]);
});

test("the ledger shows every block that a miner has switched to", () => {
  for (const seconds of [6.5, 6.55, 6.6, 6.65, 6.7]) {
    const { blocks, miners } = factsAt("5-one-coin-twice", seconds, "ledger");
    const followers = blocks.flatMap((block) => block.followers);
    expect(followers).toEqual(expect.arrayContaining(miners.map(({ id }) => id)));
  }
});

test("the shop's ledger shows a failed attack only after it's abandoned", () => {
  const states = (seconds: number) =>
    factsAt("6-three-confirmations", seconds, "ledger").blocks.flatMap(({ state }) => state ?? []);
  expect(states(9.4)).toEqual([]);
  expect(states(17)).toEqual(["gone", "gone", "gone"]);
});

test.each([
  ["nothing before the payment is in a block", "5-one-coin-twice", 4, []],
  ["the payment’s block and the ones after it", "6-three-confirmations", 9.4, [2, 3, 4]],
  ["only one of two rival blocks", "6-you-are-the-shop", 2.65, [2, 3]],
  ["its own branch during a partition", "4-split-network", 7.2, [2, 3, 4]],
  ["nothing after a double spend", "5-one-coin-twice", 6.95, []],
])("as confirmations, the shop counts %s", (_, run, seconds, heights) => {
  const { blocks, confirming } = factsAt(run, seconds, "town");
  expect(confirming.map((id) => blocks.find((block) => block.id === id)?.height)).toEqual(heights);
});

test.each([
  ["3-two-at-once", "The blockchain"],
  ["5-one-coin-twice", "The shop waits for 1 confirmation"],
  ["6-three-confirmations", "The shop waits for 3 confirmations"],
  ["7-more-than-half", "mallory has most of the hash power"],
])("the title of %s is “%s”", (run, title) => {
  expect(figureOf(play(scenario, `${run}.txt`, 4), "town")).toMatchObject({ title });
});

test("the Merkle root is the hash of its two children", () => {
  const { levels } = (figureOf(play(scenario, "seed 1", 0), "merkle") as Illustration<Merkle>)
    .facts;
  expect(levels.map(({ length }) => length)).toEqual([1, 2, 4]);
  expect(levels[0]).toEqual([hashOf(levels[1]!.join(""), 0)]);
});

test("the final challenge's picture keeps the first theft while the attacks go on", () => {
  const run = play(scenario, "seed 4; set share 51%; set confirmations 1", 30);
  const { day, blocks, sale } = (figureOf(run, "day") as Illustration<Town>).facts;
  const then = play(
    scenario,
    "seed 4; set share 51%; set confirmations 1",
    day!.theft! / 1e6 + 0.001,
  );
  const idsOf = (all: Town["blocks"]) => all.map(({ id }) => id);
  expect(sale).toBe("reversed");
  expect(idsOf(blocks)).toEqual(
    idsOf((figureOf(then, "published") as Illustration<Town>).facts.blocks),
  );
  expect(blocks).toContainEqual(expect.objectContaining({ mark: "pays self" }));
});

const labAt = (script: string, seconds: number) =>
  figureOf(play(scenario, script, seconds), "lab-town") as Illustration<Town> | null;

test("a crashed miner keeps its chain, and the lab has all ten links", () => {
  const { miners, links } = labAt("at 4s crash m1", 9)!.facts;
  expect(miners[0]!.tip).toEqual(labAt("at 4s crash m2", 4)!.facts.miners[0]!.tip);
  expect(links).toHaveLength(10);
  expect(labAt("set miners 9", 0)).toBeNull();
});

test("the lab moves on from a reversed sale, and counts it in the title", () => {
  const pictures = [10, 14, 18, 22].map((seconds) =>
    labAt("seed 4; set share 51%; set confirmations 6", seconds)!,
  );
  expect(
    pictures.filter(({ title, facts }) => title.includes("reversed") && facts.sale === "unpaid"),
  ).not.toEqual([]);
});

test.each([
  [2.5, ["m3", "m4"]],
  [7.2, []],
  [8.7, ["m3", "m4"]],
])("at %d s, the payment is pending only where it’s known and not in the chain", (seconds, ids) => {
  const { miners } = factsAt("4-split-network", seconds, "town");
  expect(miners.filter(({ hasPayment }) => hasPayment).map(({ id }) => id)).toEqual(ids);
});

test("editing any payment changes the Merkle root", () => {
  const { facts } = figureOf(play(scenario, "2-lottery.txt", 0), "merkle") as Illustration<Merkle>;
  expect(new Set([facts.levels, ...facts.edits].map((levels) => levels[0]![0])).size).toBe(5);
});

test("the miners are linked in the ring that the fork exercise draws", () => {
  const { miners, hasRing } = factsAt("3-challenge", 3.6, "cabled");
  expect(hasRing).toBe(true);
  for (const [i, { neighbors }] of miners.entries())
    expect(neighbors.filter((id) => miners.some((one) => one.id === id)).toSorted()).toEqual(
      [miners.at(i - 1)!.id, miners[(i + 1) % miners.length]!.id].toSorted(),
    );
});
