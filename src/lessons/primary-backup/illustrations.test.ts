import { expect, test } from "vitest";
import { figureOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("the wedding photo is stranded by the failover, and then erased", () => {
  const at = (time: number) => figureOf(play(scenario, "2-done-and-lost.txt", time), "albums");
  expect(at(4)).toMatchObject({ facts: { saved: [{ copies: 1, reachable: 0, isLost: true }] } });
  expect(at(4.6)).toMatchObject({ facts: { saved: [{ copies: 0, isLost: true }] } });
});

test("each mode waits longer, and only the asynchronous reply comes before the second copy", () => {
  expect(figureOf(play(scenario, "3-what-it-costs.txt", 3.6), "waits")).toMatchObject({
    facts: [
      { saved: 200_000, copied: 500_000 },
      { saved: 400_000, copied: 200_000 },
      {
        saved: 1_000_000,
        copied: 200_000,
        hops: expect.arrayContaining([{ from: "n1", to: "n3", sent: 100_000, arrived: 500_000 }]),
      },
    ],
  });
});

test("a phone times its latest request", () => {
  const at = (time: number) => figureOf(play(scenario, "3-what-it-costs.txt", time), "roads");
  expect(at(3)).toMatchObject({ facts: { screens: { c1: { began: 2_500_000, ended: null } } } });
  expect(at(3.6)).toMatchObject({
    facts: { screens: { c1: { began: 2_500_000, ended: 3_500_000 } } },
  });
});

test("the promotion stays the current step until a client is served", () => {
  const at = (time: number) => figureOf(play(scenario, "4-failover.txt", time), "failover");
  expect(at(3.51)).toHaveProperty("facts.step", 2);
  expect(at(3.8)).toHaveProperty("facts.step", 3);
});

test("the failover shows epochs only once a backup has joined the new one", () => {
  const at = (time: number) => figureOf(play(scenario, "4-failover.txt", time), "failover");
  expect(at(3.36)).toHaveProperty("facts.epochs", "none");
  expect(at(3.55)).toHaveProperty("facts.epochs", "servers");
});

const labAt = (script: string, time: number) =>
  figureOf(play(scenario, script, time), "lab-albums");

test("the lab still lists lost photos after their client has saved new ones", () => {
  const script = "set replication asynchronous; at 2s partition n1 c1 | n2 n3 op c2; at 8s heal";
  expect(labAt(script, 13)).toMatchObject({
    facts: { saved: [{ isLost: false }, { isLost: false }] },
  });
  expect(labAt(script, 13)).toHaveProperty("facts.lost.0");
});

test("a photo isn't lost just because a replaced primary doesn't have it", () => {
  const script = "at 2s partition n1 | n2 n3 op c1 c2; at 10s crash n2; at 10s crash n3";
  expect(labAt(script, 11)).toHaveProperty("facts.lost", []);
});

test("the lab has no picture of five servers", () => {
  expect(labAt("set servers 5", 1)).toBeNull();
});

test("the operator's pings go unanswered until it chooses another primary", () => {
  const at = (seconds: number) => figureOf(play(scenario, "4-failover.txt", seconds), "sides");
  expect(at(3.1)).toMatchObject({ facts: { watch: { isSuspicious: true } } });
  expect(at(3.6)).toMatchObject({ facts: { watch: null } });
});

test("the albums stay closed to the operator until there’s a new primary", () => {
  expect(figureOf(play(scenario, "8-op-failover.txt", 3.05), "reports")).toMatchObject({
    facts: { isClosed: true },
  });
  expect(figureOf(play(scenario, "8-op-failover.txt", 3.75), "reports")).toMatchObject({
    facts: { isClosed: false },
  });
});

test("the role-play’s title names a mode only after the learner has picked one", () => {
  const at = (run: string, time: number) => figureOf(play(scenario, run, time), "reports");
  expect(at("8-you-are-op.txt", 1.3)).toHaveProperty("title", "How many backups to wait for?");
  expect(at("8-op-async.txt", 1.8)).toHaveProperty("title", "Asynchronous: reply right away");
});

test("the redirect step begins when Bob’s request reaches the new primary", () => {
  expect(figureOf(play(scenario, "4-failover.txt", 3.7), "failover")).toMatchObject({
    facts: { step: 3, screens: { c2: { outcome: null } } },
  });
});

test("the filtered copies wait for the primary’s update", () => {
  expect(figureOf(play(scenario, "1-one-primary.txt", 1.85), "passive")).toMatchObject({
    facts: { isShipped: false },
  });
});

test.each([10, 59, 60, 100, 101, 240])(
  "the toy’s upload waits out a %d ms delay exactly twice",
  (ms) => {
    const script = `set jitter off; set delay ${ms}ms; set workload off; latency c1-n1 100ms; at 1.4s client c1 write x Wedding`;
    expect(figureOf(play(scenario, script, 2.6), "flood")).toMatchObject({
      facts: [{ saved: 200_000 + 2_000 * ms }],
    });
  },
);

test("the final challenge’s picture knows how long each upload took", () => {
  expect(figureOf(play(scenario, "3-what-it-costs.txt", 3.6), "mixed-modes")).toMatchObject({
    facts: { waits: { Puppy: 200_000, Wedding: 400_000, Cake: 1_000_000 } },
  });
});
