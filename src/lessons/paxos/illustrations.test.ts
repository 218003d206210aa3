import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Batch, Duel, Factory, Jars, Rounds } from "../../protocols/paxos/factory.ts";
import type { Memory } from "../../protocols/paxos/memory.ts";
import type { Race } from "../../protocols/paxos/race.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const factsOf = <Facts>(id: string, script: string, seconds: number) =>
  (figureOf(play(scenario, `${script}.txt`, seconds), id) as Illustration<Facts>).facts;

test("the labels match the jam only if the acceptors keep their promises", () => {
  expect(factsOf<Batch>("jars", "9-no-promise", 4.5)).toEqual({ label: "fig", jam: "kiwi" });
  expect(factsOf<Batch>("jars", "4-a-promise", 4.5)).toEqual({ label: "kiwi", jam: "kiwi" });
});

test("a value stays chosen even if no one knows it and it’s overwritten", () => {
  expect(factsOf<Factory>("factory", "5-no-adoption", 2).chosen).toEqual(["fig", "kiwi"]);
});

test("the majority that chose fig shares an acceptor with the one that answered Bob", () => {
  const [first, second] = factsOf<Rounds>("overlap", "5-nobody-knows", 1.63).rounds;
  expect(first!.accepted.filter((id) => second!.promised.includes(id))).toEqual(["a2"]);
});

test("an acceptor that forgets lets a second value be chosen", () => {
  expect(factsOf<Batch>("jars", "5-forgetful", 2.6)).toEqual({ label: "fig", jam: "kiwi" });
});

test("after a crash, B reports fig only if it saved fig to disk", () => {
  expect(factsOf<Memory>("memory", "5-forgetful", 2.2)).toEqual({
    accepted: { value: "fig", written: false },
    hasCrashed: true,
    report: null,
    batch: { label: "fig", jam: "kiwi" },
  });
  expect(factsOf<Memory>("memory", "5-durable", 2.2)).toEqual({
    accepted: { value: "fig", written: true },
    hasCrashed: true,
    report: "fig",
    batch: { label: "fig", jam: "fig" },
  });
});

test("Bob’s ballot 2 succeeds only if Alice backs off", () => {
  const outcomes = ["7-outbid", "7-backoff"].map((script) =>
    factsOf<Race>("turns", script, 3.35).attempts.map(({ end }) => end?.isChosen),
  );
  expect(outcomes).toEqual([
    [false, false, false, false, false, undefined, undefined],
    [false, true, true],
  ]);
});

test("with slow disks, Bob’s prepare beats Alice’s accept to the acceptors", () => {
  const [first, second] = factsOf<Race>("race", "8-toy-no-backoff", 2.15).attempts;
  expect(first).toMatchObject({ id: "p1", accept: { isRejected: true }, end: { isChosen: false } });
  expect(second!.prepare!.time).toBeLessThan(first!.accept!.time);
});

test("a duel uses up a dozen ballots on each side", () => {
  const { bidders } = factsOf<Duel>("duel", "7-outbid", 11);
  expect(bidders.map(({ ballots }) => [ballots.length, ballots.at(-1)])).toEqual([
    [12, 23],
    [12, 24],
  ]);
});

test("Carol makes the batch only after her own ballot succeeds", () => {
  const jams = [1.2, 2].map(
    (time) => factsOf<Factory>("factory-carol", "6-highest-ballot", time).batch?.jam,
  );
  expect(jams).toEqual([null, "kiwi"]);
});

test("Alice gets credit only for the labels that she printed", () => {
  expect(factsOf<Factory>("factory", "5-adoption", 2).printed).toBe("fig");
  expect(factsOf<Factory>("factory-carol", "6-highest-ballot", 2).printed).toBeNull();
});

test("the duel ends while Alice backs off", () => {
  const { bidders } = factsOf<Duel>("duel", "7-outbid", 11.87);
  expect(bidders.map(({ state }) => state)).toEqual(["backingOff", "done"]);
});

test("both proposers finish, and only Alice had to wait", () => {
  expect(factsOf<Duel>("duel", "7-outbid", 15.5)).toMatchObject({
    bidders: [
      { state: "done", hasWaited: true },
      { state: "done", hasWaited: false },
    ],
    batch: { label: "kiwi", jam: "kiwi" },
  });
});

test("Carol duels with Alice", () => {
  const { bidders } = factsOf<Duel>("duel", "9-carol-never-waits", 4.5);
  expect(bidders.map(({ id }) => id)).toEqual(["p1", "p3"]);
});

test("Bob stays in Carol’s picture after he and Alice crash", () => {
  expect(factsOf<Factory>("factory-carol", "6-highest-ballot", 1.2).sleeper?.id).toBe("p2");
});

test("the podiums hide a crashed acceptor in the story, but not in the exercise", () => {
  const secrets = ["podiums-question", "podiums"].map(
    (id) => factsOf<Factory>(id, "6-highest-ballot", 2).hasSecrets,
  );
  expect(secrets).toEqual([true, false]);
});

test("Carol makes plum jam if no one reports a value", () => {
  expect(factsOf<Jars>("jars-carol", "9-carol-is-free", 2.5)).toEqual({
    label: "plum",
    jam: "plum",
    maker: "p3",
  });
});

test("the lab remembers a second chosen value after its ballot is forgotten", () => {
  const script = "rule adopt-highest-accepted off; at 10s crash p2";
  expect(figureOf(play(scenario, script, 280), "factory-lab")).toMatchObject({
    facts: { chosen: ["fig", "kiwi"], batch: null, learners: [{ id: "l1" }, { id: "l2" }] },
  });
});

test("the lab has no picture if a proposer or an acceptor would be missing", () => {
  for (const script of ["set proposers 3", "set acceptors 7"])
    expect(figureOf(play(scenario, script, 0), "factory-lab")).toBeNull();
});

test.each([
  ["5-no-adoption", "Bug: a proposer ignores the reported value"],
  ["4-a-promise", "The jam factory"],
])("the title of %s says whether proposers adopt a reported value", (run, title) => {
  expect(figureOf(play(scenario, `${run}.txt`, 2), "factory-version")).toMatchObject({ title });
});
