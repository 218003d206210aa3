/** A miner finds blocks at random, so the worker must not tell the page when the miner's timer will fire. */
import { expect, test } from "vitest";
import { scenario } from "../lessons/blockchain/scenario.ts";
import type { NodeFrame } from "./messages/frame.ts";
import { Host } from "./host.ts";

async function timersOf(node: string, script: string): Promise<NodeFrame["timers"]> {
  const host = new Host(
    { ids: [scenario.id], load: () => Promise.resolve(scenario) },
    () => () => false,
  );
  const reply = await host.answer({ type: "open", script });
  if (reply.type !== "opened") throw new Error(JSON.stringify(reply));
  return reply.frame.nodes.find(({ id }) => id === node)!.timers;
}

test("a miner’s time to the next block is hidden, other timers are not", async () => {
  expect(await timersOf("m1", "scenario blockchain\nseed 1\nuntil 2s")).toEqual([]);
  const joining = await timersOf("m1", "scenario blockchain\nseed 1\nuntil 100ms");
  expect(joining.map(({ label }) => label)).toEqual(["joining"]);
});

test("a mining timer that is waiting for the user is shown", async () => {
  const held = await timersOf("m1", "scenario blockchain\nseed 1\nat 1s hold timers\nuntil 20s");
  expect(held).toMatchObject([{ label: "mining", waits: true }]);
});
