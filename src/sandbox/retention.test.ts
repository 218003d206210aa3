import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../sim/run.ts";
import { scenario } from "./scenario.ts";
import { open, playTo } from "./testing/play.ts";

const PAUSED =
  "add web users rate=5000; add api service; wire web api timeout=20ms; at 0.1s pause api";

function openWith(limits: Partial<NonNullable<typeof scenario.retention>>) {
  const retention = { ...scenario.retention!, ...limits };
  return new Run({ ...scenario, retention }, open(PAUSED).script);
}

test("a paused node's backlog is bounded, and the calls beyond it time out", () => {
  const run = openWith({ backlog: 500 });
  const { total } = playTo(run, 1);
  // The limit also counts the timers that expired during the pause.
  const waiting = run.world.packets.values().filter(({ waits }) => waits === "node");
  expect(waiting.length).toBeGreaterThan(490);
  expect(waiting.length).toBeLessThanOrEqual(500);
  expect(total.failures[0]).toMatchObject({ reason: "timeout" });
  expect(total.failures[0]!.count).toBeGreaterThan(2_500);
});

test("checkpoints of a large state stay within their budget, and a rewind still gives the same run", () => {
  const [tight, roomy] = [30_000, 1e9].map((checkpointWords) => {
    const run = openWith({ checkpointSpacing: 100, backlog: 10, checkpointWords });
    run.seek(5 * SECOND);
    run.seek(4 * SECOND);
    return run;
  });
  expect(roomy!.branch.checkpoints.count).toBeGreaterThan(4);
  expect(tight!.branch.checkpoints.count).toBeLessThanOrEqual(4);
  expect(tight!.hash()).toBe(roomy!.hash());
});
