import { describe, expect, test } from "vitest";
import { describeCounterexample } from "./describe-counterexample.ts";
import { scenario as cap } from "../lessons/cap/scenario.ts";
import { scenario as election } from "../lessons/raft-election/scenario.ts";

/** With write-back off, c2 reads the new value from one group of servers and the old value from another. */
const INTERVENTIONS = [
  "client c1 write x a",
  "client c1 write x b",
  "cut n1>n3",
  "cut n1>n4",
  "cut n1>n5",
  "partition n1 n2 n4 c1 | n3 n5",
  "crash n1",
  "partition n2 n4 n5 c2 | n1 n3 c1",
  "client c2 read x",
  "partition n3 n4 n5 c2 | n1 n2 c1",
  "client c2 read x",
];
const TIMES = ["100ms", "2s", "2.3s", "2.3s", "2.3s", "2.7s", "2.8s", "3s", "3.1s", "4s", "4.1s"];
const NEW_THEN_OLD = [
  "scenario cap",
  "seed 1",
  "set workload off",
  "rule write-back off",
  ...INTERVENTIONS.map((line, i) => `at ${TIMES[i]!} ${line}`),
  "at 20s crash n5",
  "until 21s",
  "",
].join("\n");

describe("describeCounterexample", () => {
  const story = describeCounterexample(cap, NEW_THEN_OLD, "linearizable")!;

  test("lists every intervention before the violation as a script line, and none after it", () => {
    const interventions = story.steps.filter((step) => step.type === "intervention");
    expect(interventions.map((step) => step.line)).toEqual(INTERVENTIONS);
    expect(story.steps.at(-1)!.type).toBe("break");
    expect(story.steps.filter((step) => step.type === "break")).toHaveLength(1);
  });

  test("lists the initial settings that differ from the lesson’s defaults", () => {
    expect(story.settings).toEqual(["Automatic requests: Off", "without reads write back"]);
  });

  test("orders steps by time, describes each in both wordings, and includes the evidence", () => {
    const times = story.steps.map((step) => step.at);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    for (const step of story.steps)
      for (const sentence of [step.eli5, step.expert]) {
        expect(sentence).toMatch(/[.?!”]$/);
        expect(sentence).not.toMatch(/undefined|null|NaN/);
      }
    const proof = story.steps.filter((step) => step.type === "proof").map((step) => step.eli5);
    expect(proof.join(" ")).toContain("c2 asked and got b");
    expect(proof.join(" ")).toContain("c2 asked and got a");
  });

  test("omits events that didn't lead to the violation", () => {
    const steps = describeCounterexample(
      election,
      "scenario raft-election\nseed 3\nrule one-vote-per-term off\nrule pre-vote off\nat 4s fire n1 electionTimeout\nat 4s fire n2 electionTimeout\nat 4s fire n4 electionTimeout\nuntil 6s\n",
      "election-safety",
    )?.steps;
    expect(steps).toBeDefined();
    expect(steps!.length).toBeLessThan(40);
    // The evidence should be the event that each election winner logs, which is more informative than its state change.
    const proof = steps!.filter((step) => step.type === "proof");
    expect(proof.length).toBeGreaterThan(1);
    for (const step of proof) expect(step.eli5).not.toMatch(/went from/);
  });

  test("returns null if the invariant holds", () => {
    expect(
      describeCounterexample(
        cap,
        NEW_THEN_OLD.replace("rule write-back off\n", ""),
        "linearizable",
      ),
    ).toBeNull();
  });
});
