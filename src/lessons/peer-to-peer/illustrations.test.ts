/** Tests the facts that the pictures show at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Arena, Crowd, Room } from "../../protocols/peer-to-peer/pictures.ts";
import type { Joins, Lookup, Searches, Shortcuts } from "../../protocols/peer-to-peer/searches.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const factsAt = <Facts>(run: string, seconds: number, id: string) =>
  (figureOf(play(scenario, `${run}.txt`, seconds), id) as Illustration<Facts>).facts;

test("the server uploads 10 of the swarm's 32 chunks", () => {
  const { desks } = factsAt<Room>("2-swarm", 12.3, "room");
  expect(desks.map(({ sent }) => sent)).toEqual([10, 6, 6, 6, 4]);
});

test("Carol's third offer pays Alice back, and her fourth is optimistic", () => {
  expect(factsAt<Room>("6-partners", 4.6, "favors").ledger).toMatchObject({
    count: 3,
    offer: { to: "p1", why: "gave most" },
  });
  expect(factsAt<Room>("6-partners", 5.8, "favors").ledger).toMatchObject({
    count: 4,
    offer: { to: "p2", why: "optimistic" },
  });
});

test("once Carol picks Bob, no upload from her to a choked neighbor is shown", () => {
  const uploadsAt = (seconds: number) => {
    const run = play(scenario, "seed 20; at 3.2s cut p3-p4", seconds);
    const { uploads, ledger } = (figureOf(run, "favors") as Illustration<Room>).facts;
    expect(ledger?.offer).toMatchObject({ to: "p2", why: "gave most" });
    return uploads.filter(({ from }) => from === "p3").map(({ to }) => to);
  };
  expect(uploadsAt(4.92)).toEqual([]);
  expect(uploadsAt(5.4)).toEqual(["p2"]);
});

test.each([
  ["3-in-order", [1, 1, 2, 2, 3, 3, 4, 4]],
  ["3-rarest-first", [1, 2, 3, 4, 5, 6, 7, 8]],
])("in %s, the server uploads %j before it crashes", (run, chunks) => {
  expect(factsAt<Room>(run, 10.2, "served").served.toSorted((a, b) => a - b)).toEqual(chunks);
});

test("the crowd's upload rate has the unit of its story", () => {
  expect(factsAt<Crowd>("4-thirty", 0, "crowd").rateUnit).toBe("copies per hour");
  expect(factsAt<Crowd>("5-toy-swarm", 0, "crowd").rateUnit).toBe("chunks per second");
});

test.each([
  [1.5, "After 1 second"],
  [2.5, "After 2 seconds"],
])("at %s s, the crowd’s title is “%s”", (seconds, title) => {
  expect(figureOf(play(scenario, "5-toy-swarm.txt", seconds), "crowd")).toMatchObject({ title });
});

test("the crowd knows whether its peers play tit for tat", () => {
  expect(factsAt<Crowd>("7-free-riders", 1, "crowd").isTitForTat).toBe(true);
  expect(factsAt<Crowd>("7-no-tit-for-tat", 1, "crowd").isTitForTat).toBe(false);
});

test("free riders add no uplink", () => {
  const { members } = factsAt<Crowd>("7-free-riders", 1, "crowd");
  expect(members.filter(({ canUpload }) => canUpload)).toHaveLength(23);
});

test("a flood's three hops reach 97 of 100 peers", () => {
  expect(factsAt<Searches>("5-hundred", 0, "searches").flooded).toBe(97);
});

test("the example lookup takes the route in the Chord paper", () => {
  expect(factsAt<Lookup>("5-hundred", 0, "lookup").route).toEqual([8, 42, 51, 56]);
  expect(factsAt<Lookup>("5-hundred", 0, "lookup").fingers).toEqual([14, 14, 14, 21, 32, 42]);
});

test("without shortcuts, the same lookup takes eight hops", () => {
  const { route } = factsAt<Lookup>("5-hundred", 0, "walk");
  expect(route).toEqual([8, 14, 21, 32, 38, 42, 48, 51, 56]);
});

test("the lab's room has no deadline", () => {
  expect(factsAt<Room>("1-server-alone", 16, "free-play").kickoff).toBeNull();
});

test("both lookups of the routing puzzle have the shortcuts that they need", () => {
  const { tables } = factsAt<Shortcuts>("5-hundred", 0, "route");
  for (const route of [
    [56, 32, 42, 48],
    [8, 32, 38, 48],
  ])
    for (const [i, peer] of route.slice(1).entries()) expect(tables[route[i]!]).toContain(peer);
});

test("the arena shows each player's chunks, and who is uploading to whom", () => {
  const { screens, uploads } = factsAt<Arena>("2-swarm", 2, "arena");
  expect(screens).toEqual([[6], [], [], []]);
  expect(uploads).toEqual([
    { from: -1, to: 1 },
    { from: 0, to: 2 },
  ]);
  expect(factsAt<Arena>("4-thirty", 1, "arena").screens).toBeNull();
});

test("a peer that joins takes only the files between its predecessor and itself", () => {
  const { seats, files } = factsAt<Joins>("5-hundred", 0, "join");
  expect(seats).toEqual([
    { number: 26, predecessor: 21, successor: 32, moved: [24] },
    { number: 45, predecessor: 42, successor: 48, moved: [44] },
    { number: 61, predecessor: 56, successor: 1, moved: [59] },
  ]);
  for (const { moved, successor } of seats)
    expect(files).toContainEqual({ key: moved[0], owner: successor });
});
