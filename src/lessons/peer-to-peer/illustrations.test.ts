/** Tests the facts that the pictures show at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Crowd, Room } from "../../protocols/peer-to-peer/pictures.ts";
import type { Flood, Lookup } from "../../protocols/peer-to-peer/searches.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const factsAt = <Facts>(run: string, seconds: number, id: string) =>
  (figureOf(play(scenario, `${run}.txt`, seconds), id) as Illustration<Facts>).facts;

test("the server uploads 10 of the swarm's 32 chunks", () => {
  const { desks } = factsAt<Room>("2-swarm", 12.3, "room");
  expect(desks.map(({ sent }) => sent)).toEqual([10, 6, 6, 6, 4]);
});

test("Carol's third offer pays Alice back, and her fourth is optimistic", () => {
  expect(factsAt<Room>("7-partners", 5.8, "favors").ledger).toMatchObject({
    count: 4,
    offers: [{ to: "p4" }, { to: "p2" }, { to: "p1", why: "gave most" }, { why: "optimistic" }],
  });
});

test("free riders add no uplink", () => {
  const { members } = factsAt<Crowd>("8-free-riders", 1, "crowd");
  expect(members.filter(({ canUpload }) => canUpload)).toHaveLength(23);
});

test("a flood's three hops reach 97 peers and miss 2", () => {
  const { hops, missed } = factsAt<Flood>("5-hundred", 0, "flood");
  expect([...hops.map(({ length }) => length), missed]).toEqual([12, 47, 38, 2]);
});

test("the example lookup takes the route in the Chord paper", () => {
  expect(factsAt<Lookup>("5-hundred", 0, "lookup").route).toEqual([8, 42, 51, 56]);
});

test("the lab's room has no deadline", () => {
  expect(factsAt<Room>("1-server-alone", 16, "free-play").kickoff).toBeNull();
});
