import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import type { Banks } from "../../protocols/pbft/banks.ts";
import type { Transfer } from "../../protocols/pbft/transfer.ts";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const figure = (id: string, run: string, seconds: number) =>
  figureOf(play(scenario, `${run}.txt`, seconds), id);

test("D counts only the prepares that match what the primary told it", () => {
  const alone = { prepares: { voters: ["r3"] }, hasCertificate: false, gold: null };
  expect(figure("banks", "3-two-orders", 1.41)).toMatchObject({
    facts: { isSplit: false, banks: [{}, { gold: "Oslo" }, {}, alone] },
  });
});

test("the new primary keeps #1 only if a view-change message has a certificate for it", () => {
  expect(figure("desk", "4-view-change", 2.25)).toMatchObject({
    facts: { outcome: { kept: "Oslo" } },
  });
  const changes = Array.from({ length: 3 }, () => ({ certificate: null }));
  expect(figure("desk", "5-no-commit", 2.55)).toMatchObject({
    facts: { changes, outcome: { kept: null } },
  });
});

test("the silent primary’s proposal reaches only B and C", () => {
  const banks = ["Oslo", "Oslo", "Oslo", null].map((request) => ({ request }));
  expect(figure("proposals", "4-view-change", 1.45)).toMatchObject({
    facts: { phase: "pre-prepare", banks },
  });
});

test("the backups vote for a forged #1, but they can’t undo the one that they executed", () => {
  const backup = { request: "Bern", hasCertificate: true, executedInstead: "Lima", gold: "Bern" };
  const primary = { request: "Bern", executedInstead: null, gold: "Lima" };
  expect(figure("bern-or-lima", "6-b-believes", 3.35)).toMatchObject({
    facts: { banks: [backup, primary, backup, backup] },
  });
});

test("one request takes 32 messages", () => {
  const phases = [4, 3, 9, 12, 4].map((length) => ({
    hops: Array.from({ length }, () => expect.anything()),
  }));
  expect(figure("pattern", "1-three-phases", 1.55)).toMatchObject({ facts: { phases } });
});

test("two quorums share an honest replica only if there are at least 3f + 1", () => {
  expect(figure("overlap", "3-two-orders", 0.5)).toMatchObject({ facts: { shared: ["r2"] } });
  expect(figure("overlap", "3-toy", 0.5)).toMatchObject({ facts: { shared: [] } });
});

test("a value keeps its whole name, so two different values never look alike", () => {
  const run = play(scenario, "set workload off; at 1s client c1 write x Bern2", 2);
  expect(figureOf(run, "banks-lab")).toMatchObject({
    facts: { banks: [{ gold: "Bern2", request: "Bern2" }, {}, {}, {}] },
  });
});

test("the lab has no picture if a replica or a client would be missing", () => {
  for (const script of ["set replicas 7", "set clients 10"])
    expect(figureOf(play(scenario, script, 0), "banks-lab")).toBeNull();
});

test("the attack’s picture switches to the roads once the gold is split", () => {
  const oslo = { gold: "Oslo", hasMovedOn: true };
  expect(figure("attack", "5-challenge", 1.5)).toMatchObject({ facts: { isFoiled: false } });
  expect(figure("attack", "5-challenge", 2.6)).toMatchObject({
    name: "pbft/banks",
    facts: { isFoiled: true, banks: [{}, oslo, oslo, oslo] },
  });
  expect(figure("attack", "5-no-commit", 2.6)).toMatchObject({ name: "pbft/roads" });
});

test("a certificate keeps its seals after a signer votes in a later view", () => {
  const script = readFileSync(new URL("runs/5-challenge.txt", import.meta.url), "utf8");
  const lines = script.split("\n").filter((line) => /^(?!#|scenario)./.test(line));
  const run = play(
    scenario,
    [...lines, "at 1.22s cut r0-r3", "at 1.22s cut r1-r3"].join("; "),
    2.6,
  );
  const left = {
    hasCertificate: true,
    proposal: { by: "r0", view: 0 },
    prepares: { voters: ["r3", "r2"] },
  };
  expect(figureOf(run, "attack")).toMatchObject({ facts: { banks: [{}, {}, { view: 1 }, left] } });
});

test("a bank that is only behind doesn’t count as a split", () => {
  expect(figure("roads", "5-commit", 2.9)).toMatchObject({ facts: { isSplit: false } });
  expect(figure("roads", "5-no-commit", 2.9)).toMatchObject({ facts: { isSplit: true } });
});

test("all four requests count while the pre-prepares are still in flight", () => {
  expect(figure("pattern", "1-three-phases", 1.15)).toMatchObject({
    facts: { phases: [{ hops: { length: 4 } }, { hops: [] }, {}, {}, {}] },
  });
});

test("B finds #1 free before the gold is split", () => {
  expect(figure("desk", "5-no-commit", 2.21)).toMatchObject({ facts: { outcome: { kept: null } } });
  expect(figure("complaints", "5-no-commit", 2.21)).toMatchObject({
    facts: { phase: "view-change", isSplit: false },
  });
});

test("only a correct replica’s offer has the signed digest", () => {
  const { facts } = figure("transfer", "7-three-crates", 4.15) as Illustration<Transfer>;
  expect(facts.offers.map(({ digest }) => digest === facts.signed?.digest)).toEqual([
    false,
    true,
    false,
  ]);
});

test("the forged certificate’s signatures are for another sequence number", () => {
  expect(figure("inbox", "6-you-are-b", 3.05)).toMatchObject({
    facts: {
      arrived: [
        { from: "r0", request: "Bern", signedAs: 2 },
        { from: "r2", request: "Lima", signedAs: 1 },
      ],
      flying: [{ from: "r3", request: "Lima", signedAs: 1 }],
    },
  });
});

test("on a slow network, the timeout comes during the third phase", () => {
  expect(figure("waits", "8-slow-network", 2.85)).toMatchObject({
    facts: { heard: 1_800_000, prepared: 2_200_000, ended: 2_400_000, isLate: true },
  });
});

test("the stopwatch runs from the request to its result", () => {
  expect(figure("timed-banks", "8-toy", 3)).toMatchObject({
    facts: { wait: { asked: 1_000_000, answered: 2_000_000 } },
  });
});

test("a backup rejects a new view that contradicts its own envelopes", () => {
  const oslo = { certificate: { request: "Oslo" } };
  const facts = { changes: [oslo, oslo, { certificate: null }], outcome: { kept: "Rome" } };
  expect(figure("audit", "4-lying-heir", 2.25)).toMatchObject({
    facts: { ...facts, audit: { isRefused: false } },
  });
  expect(figure("audit", "4-lying-heir", 2.31)).toMatchObject({
    facts: { ...facts, audit: { isRefused: true } },
  });
  expect(figure("next-desk", "4-lying-heir", 3.41)).toMatchObject({
    facts: { id: "r2", outcome: { kept: "Oslo" } },
  });
});

test("the lying primary supplies the third commit", () => {
  const shipped = { commits: { voters: expect.arrayContaining(["r0", "r1", "r2"]) } };
  expect(figure("roads-and-votes", "3-two-orders", 1.45)).toMatchObject({
    facts: { banks: [{}, shipped, shipped, { hasCertificate: false }] },
  });
});

test("views fail until the timeout has doubled", () => {
  const late = { timeout: 1_000_000, isLate: true };
  expect(figure("turns", "8-slower-network", 7.3)).toMatchObject({
    facts: { turns: [late, late, { primary: "r2", timeout: 2_000_000, isLate: false }] },
  });
});

test.each([
  ["it restarts", "at 1.6s crash r3; at 1.7s restart r3", 1.75],
  [
    "the signers vote in a later view",
    "at 1.25s cut r1>r3; at 1.35s fire r1 viewTimeout; at 1.35s fire r2 viewTimeout",
    1.95,
  ],
])("a bank keeps its commit seals after %s", (_, moves, seconds) => {
  const start = "seed 1; set workload off; latency all 100ms; at 1s client c1 write x Oslo";
  const run = play(scenario, `${start}; ${moves}`, seconds);
  const { banks } = (figureOf(run, "banks") as Illustration<Banks>).facts;
  expect(banks[3]).toMatchObject({ gold: "Oslo", proposal: { view: 0 } });
  expect(banks[3]!.commits.voters).toHaveLength(3);
});

test.each([
  ["1-trust-the-primary", "The banks ship wherever the primary says"],
  ["3-two-orders", "The banks vote before they ship the gold"],
  ["5-no-commit", "The banks skip the commit phase"],
])("the picture’s title names the rule in %s", (run, title) => {
  expect(figure("roads", run, 1)).toMatchObject({ title });
});

test("Alice keeps the lie, but she believes only the replies that match", () => {
  const lie = { from: "r3", place: "Atlantis" };
  expect(figure("piles", "2-a-lying-reply", 0.98)).toMatchObject({ facts: { replies: [] } });
  expect(figure("piles", "2-a-lying-reply", 1.47)).toMatchObject({
    facts: { replies: [lie], believed: null },
  });
  expect(figure("piles", "2-a-lying-reply", 1.51)).toMatchObject({
    facts: { replies: [lie, { place: "Oslo" }, { place: "Oslo" }], believed: "Oslo" },
  });
});

test("every backup rejects the forged request once it arrives", () => {
  expect(figure("orders", "6-signed", 1.15)).toMatchObject({ facts: { rejectedBy: [] } });
  expect(figure("orders", "6-signed", 1.25)).toMatchObject({
    facts: { rejectedBy: { length: 3 } },
  });
});

test("the timed picture knows when each reply arrived and which one was a lie", () => {
  const start = "set workload off; latency all 100ms; lie r0>c1 reply forged";
  const run = play(scenario, `${start}; at 1s client c1 write x Oslo`, 2);
  expect(figureOf(run, "timed-banks")).toMatchObject({
    facts: { replies: { r0: { isLie: true }, r1: { at: 1_500_000, isLie: false } } },
  });
});
