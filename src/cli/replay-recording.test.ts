import { expect, test } from "vitest";
import type { ReplayJson } from "./run.ts";
import { netsplitJson } from "./testing/netsplit.ts";

const ZOOKEEPER = "src/lessons/lock-lease/recordings/zookeeper-two-holders.jsonl";

test("replay plays a recording and reports the state at a given time", async () => {
  const json = await netsplitJson<ReplayJson>("replay", ZOOKEEPER, "--at", "9s");
  expect(json.recorded).toMatch(/^ZooKeeper /);
  const holders = json.snapshots?.[0]?.nodes.filter(({ role }) => role === "holds the lock");
  expect(holders?.map(({ id }) => id)).toEqual(["alice", "bob"]);
});

test("replay accepts another program's trace", async () => {
  const json = await netsplitJson("replay", "src/recordings/testing/otlp-spans.jsonl");
  expect(json).toMatchObject({ recorded: "OpenTelemetry spans", delivered: 4 });
});

test("check uses the model that a recording names", async () => {
  expect(await netsplitJson("check", ZOOKEEPER)).toMatchObject({ model: "lock", verdict: "no" });
});
