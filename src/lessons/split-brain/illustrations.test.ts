/** Tests the facts that the pictures show at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Album, Reigns } from "../../protocols/fenced-failover/pictures.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const factsAt = <Facts>(run: string, seconds: number, id: string) =>
  (figureOf(play(scenario, `${run}.txt`, seconds), id) as Illustration<Facts>).facts;

test("the disk rejects the late write", () => {
  expect(factsAt<Album>("7-a-late-write", 4.6, "album")).toMatchObject({
    fence: 2,
    rejected: { photo: "Wedding", epoch: 1 },
    blocks: [{ photo: "Puppy" }, { photo: "Beach" }, null],
  });
});

test("the album remembers that B's first try failed", () => {
  expect(factsAt<Album>("6-a-witness", 7, "album").campaigns["n2"]).toEqual({
    epoch: 3,
    failed: 2,
    isWon: true,
  });
});

test("without tokens, the late write overwrites Bob's", () => {
  expect(factsAt<Album>("7-no-fencing", 4.6, "album")).toMatchObject({
    fence: null,
    erased: { photo: "Beach", client: "c2" },
    blocks: [{ photo: "Puppy" }, { photo: "Wedding" }, null],
  });
});

test("a candidate keeps its old epoch until it wins", () => {
  const { keepers } = factsAt<Album>("9-you-are-c", 2.87, "album");
  expect(keepers[2]).toMatchObject({ role: "asking", epoch: 1 });
});

test("a crash causes an outage, and a blip causes a split brain", () => {
  const crowns = (run: string) =>
    factsAt<Reigns>(run, 9, "reigns").periods.map(({ primaries }) => primaries.length);
  expect(crowns("8-toy-crash")).toEqual([1, 0, 1]);
  expect(crowns("8-toy-blip")).toEqual([1, 2, 1]);
});

test("the lab shows the latest blocks, and an overwritten photo only for a while", () => {
  const at = (seconds: number) =>
    (figureOf(play(scenario, "7-no-fencing.txt", seconds), "lab-album") as Illustration<Album>)
      .facts;
  expect(at(4.6).erased).toMatchObject({ photo: "Beach" });
  expect(at(10).erased).toBeNull();
  const { facts } = figureOf(play(scenario, "seed 1", 10), "lab-album") as Illustration<Album>;
  expect(facts.first).toBeGreaterThan(0);
});

test("the lab follows a new primary that overwrites earlier blocks", () => {
  const script = "at 1s rule fencing off; at 3s cut n1-n2; at 3s cut n1-n3; at 10s heal";
  const { facts } = figureOf(play(scenario, script, 13), "lab-album") as Illustration<Album>;
  expect(facts.blocks.at(-1)).toMatchObject({ epoch: 2 });
});

test("the album knows how slow A's link to the disk is", () => {
  const run = play(scenario, "latency n1>disk 5s", 1);
  expect(figureOf(run, "album")).toHaveProperty("facts.delay", 5_000_000);
});
