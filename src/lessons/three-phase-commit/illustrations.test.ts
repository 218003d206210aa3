/** Tests what the pictures show at the decisive moments of the lesson's runs. */
import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Street } from "../../protocols/two-phase-commit/street.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const factsAt = (run: string, seconds: number, id: string) =>
  (figureOf(play(scenario, `${run}.txt`, seconds), id) as Illustration).facts;

test.each([1.5, 2.5])("in 2PC, a waiting shop is called prepared at %s s", (seconds) => {
  expect(factsAt("1-committed", seconds, "street")).toMatchObject({
    shops: [{ state: "committed" }, { state: "prepared" }, { state: "prepared" }],
  });
});

test("a partition commits the hall and aborts its peers", () => {
  const lost = { state: "aborted", isMissing: true };
  expect(factsAt("6-split", 3.1, "states")).toMatchObject({
    shops: [{ state: "committed" }, lost, lost],
  });
});

test.each([
  ["3-no-pre-commit", "uncertain"],
  ["4-one-pre-commit", "got it"],
])("in %s, the backup’s last answers are all “%s”", (run, answer) => {
  expect(factsAt(run, 3.5, "street")).toMatchObject({
    tally: { owner: "p1", answers: [answer, answer, answer] },
  });
});

test.each([
  ["2-three-phases", 1.35, ["yes", "yes", "yes"]],
  ["4-one-pre-commit", 2.45, ["uncertain", "committable", "uncertain"]],
])(
  "in %s, the answers that led to a pre-commit stay while it’s in flight",
  (run, seconds, answers) => {
    expect(factsAt(run, seconds, "street")).toMatchObject({ tally: { answers } });
  },
);

test("a backup that aborts counts no committable participant", () => {
  expect(factsAt("3-no-pre-commit", 3.5, "street")).toMatchObject({
    tally: { verdict: "0 committable" },
  });
});

test.each([
  [1.55, "tm", "1 of 3: waiting"],
  [1.7, "tm", "1 of 3: too few"],
  [2.7, "p2", "2 of 3 replied"],
  [3.6, "p2", "2 of 3: enough"],
])("with quorums, at %s s, %s has %s", (seconds, owner, verdict) => {
  expect(factsAt("7-quorums", seconds, "street")).toMatchObject({ tally: { owner, verdict } });
});

/** Returns the lab's facts at every tenth of a second. */
function streetsOf(script: string): Street[] {
  const run = play(scenario, script, 0);
  return Array.from({ length: 120 }, (_, i) => {
    run.seek(i * 100_000);
    return (figureOf(run, "lab-street") as Illustration<Street>).facts;
  });
}

test("in the lab, a transaction doesn't inherit an earlier one's pre-commit", () => {
  const voting = streetsOf("seed 1").filter(({ tx, log }) => tx > 1 && log.length === 1);
  expect(voting.some(({ shops }) => shops.some(({ state }) => state === "uncertain"))).toBe(true);
  expect(
    voting.flatMap(({ shops, tx }) =>
      shops.filter((shop) => shop.tx === tx && shop.state === "committable"),
    ),
  ).toEqual([]);
});

test("in the lab, a backup loses its crown when the next transaction begins", () => {
  const streets = streetsOf(
    "set workload off; latency all 100ms; at 1s client c1 book mon; at 1.25s crash tm; at 4s restart tm; at 6s client c1 book mon",
  );
  const hasBackup = ({ shops }: Street) => shops.some(({ isBackup }) => isBackup);
  expect([streets.some(hasBackup), hasBackup(streets.at(-1)!)]).toEqual([true, false]);
});

test.each([
  ["6-split.txt", false],
  ["7-quorums.txt", true],
])("the street says whether %s needs a majority", (run, needsMajority) => {
  expect(figureOf(play(scenario, run, 2), "street")).toMatchObject({
    facts: { needsMajority, hasPreCommit: true },
  });
});

test("a backup loses its crown when it follows the majority's decision", () => {
  expect(factsAt("7-quorums", 4.5, "street")).toMatchObject({
    shops: [{ isBackup: false }, { isBackup: true }, { isBackup: false }],
  });
});

test("attempt numbers appear once a backup takes over", () => {
  expect(factsAt("7-quorums", 1.7, "street")).toHaveProperty("shops.0.record", "pre-commit");
  expect(factsAt("7-quorums", 2.9, "attempts")).toMatchObject({
    shops: [{ record: "pre-commit #0" }, { record: "pre-abort #4" }, { record: "pre-abort #4" }],
    attempts: [3, 4, null],
  });
});

test("the second booking gets the whole party", () => {
  const booked = { state: "committed" };
  expect(factsAt("7-quorums", 5.8, "party")).toMatchObject({ shops: [booked, booked, booked] });
});

test("the state diagram stops while the band is still uncertain", () => {
  expect(factsAt("2-slow-band", 1.45, "states")).toMatchObject({
    shops: [{ state: "committable" }, { state: "committable" }, { state: "uncertain" }],
  });
});
