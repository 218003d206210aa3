/** Checks that a lab reports wrong answers, and the problems that successful requests would hide. */
import { expect, test } from "vitest";
import { SECOND } from "../sim/time.ts";
import { loadScenario } from "./scenarios.ts";
import { LabSession } from "./testing/lab-session.ts";

/** Opens a lab, plays it for two seconds, and then runs the script lines. */
async function labAfter(id: string, lines: string): Promise<LabSession> {
  const lab = await LabSession.open((await loadScenario(id))!);
  await lab.play(2 * SECOND);
  await lab.act(lines);
  return lab;
}

const crash = (nodes: string): string => nodes.replaceAll(/(\S+)/g, "crash $1;").slice(0, -1);

test("a job that completes with a mistake doesn’t count as a success", async () => {
  const lab = await labAfter("agents", "set accuracy 80%");
  const hasMistake = () => (lab.metrics[1]!.value ?? 0) > 0;
  expect(await lab.timeUntil(hasMistake, 30 * SECOND)).toBeLessThan(Infinity);
  expect(lab.metrics[0]!.value).toBeLessThan(100);
  expect(lab.situation().headline).toBe("Answering, but not always correctly");
  expect(lab.situation().facts.at(-1)).toContain("undetected mistake");
});

test("an empty search result doesn’t count as a success", async () => {
  const lab = await labAfter("scatter-gather", crash("s1 s2 s3 s4"));
  await lab.play(10 * SECOND);
  expect(lab.metrics[0]!.value).toBe(0);
  expect(lab.situation()).toMatchObject({
    outcome: "failing",
    headline: "Answering, but not correctly",
  });
  expect(lab.situation().facts.at(-1)).toContain("No results (0 of 4 shards)");
});

test("a partial search result counts as a success, but not as “still working”", async () => {
  const lab = await labAfter("scatter-gather", crash("s2 s3"));
  await lab.play(10 * SECOND);
  expect(lab.metrics[0]!.value).toBe(100);
  expect(lab.situation()).toMatchObject({
    outcome: "degraded",
    headline: "A shard has no reachable replica",
  });
  expect(lab.situation().facts.at(-1)).toContain("3 of 4 shards");
});

test("a write that a cache acknowledged and then lost doesn’t count as a success", async () => {
  const lab = await LabSession.open(
    (await loadScenario("caching"))!,
    "scenario caching\nset policy write-back\n",
  );
  await lab.act("set workload off");
  await lab.play(8 * SECOND);
  await lab.act("client w1 write menu tacos");
  await lab.timeUntil(() => lab.metrics[0]!.value === 100, SECOND);
  expect(lab.metrics[0]!.value).toBe(100);
  await lab.act("crash cache");
  expect(lab.metrics[0]!.value).toBe(0);
});

test.each([
  ["publish-subscribe", crash("c1"), "Some partitions are stalled"],
  ["publish-subscribe", crash("c1 c2 c3"), "Every partition is stalled"],
  ["leader-election", "partition n1 n2 n3 | n4 n5 n6", "Split brain: more than one leader"],
  ["split-brain", "partition n1 | n2 n3 c1 c2", "More than one node is acting as the primary"],
  ["message-queue", crash("w1 w2"), "Jobs are piling up in the queue"],
  ["message-queue", crash("w1 w2 w3"), "No worker can get a job"],
  ["lock-lease", "pause alice", "More than one client thinks it holds the lock"],
])("in %s, “%s” leads to “%s”", async (id, fault, headline) => {
  const lab = await labAfter(id, fault);
  const says = () => lab.situation().headline === headline;
  expect(await lab.timeUntil(says, 30 * SECOND)).toBeLessThan(Infinity);
  expect(lab.situation().outcome).not.toBe("working");
});

test("split brain is reported for as long as it lasts", async () => {
  const lab = await labAfter("leader-election", "partition n1 n2 n3 | n4 n5 n6");
  await lab.play(20 * SECOND);
  expect(lab.situation().outcome).toBe("failing");
  expect(lab.metrics[2]).toMatchObject({ value: 2, tone: "bad" });
  await lab.act("heal");
  await lab.play(10 * SECOND);
  expect(lab.situation().headline).toBe("No faults right now");
});
