import { expect, test } from "vitest";
import { Run } from "./run.ts";
import { scriptSchemaOf } from "./script-schema.ts";
import { parseScript } from "./script.ts";
import { chatterScenario } from "./testing/chatter.ts";
import { MILLISECOND, SECOND } from "./time.ts";

/** Slows n1 down so that a backlog builds up, changes its speed at 2 s, and returns the backlog with its delivery times. */
function backlogAfter(change: string) {
  const scenario = chatterScenario();
  const text = `scenario chatter\nat 100ms slow n1 1s\nat 2s slow n1 ${change}`;
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(2 * SECOND - 1);
  const queued = [...run.world.packets.values()]
    .filter(({ waits }) => waits === "turn")
    .sort((a, b) => a.time - b.time)
    .map(({ id }) => id);
  run.seek(4 * SECOND);
  const delivered = run
    .events(1, run.world.lastEvent)
    .filter(({ type, message }) => type === "deliver" && queued.includes(message));
  expect(queued.length).toBeGreaterThan(20);
  return { queued, delivered };
}

test("a node that returns to full speed handles its backlog immediately, in order", () => {
  const { queued, delivered } = backlogAfter("0ms");
  expect(delivered.map(({ message }) => message)).toEqual(queued);
  expect(new Set(delivered.map(({ time }) => time))).toEqual(new Set([2 * SECOND]));
});

test("a node that speeds up works through its backlog at the new speed", () => {
  const { queued, delivered } = backlogAfter("10ms");
  expect(delivered.map(({ message }) => message)).toEqual(queued);
  // The node's own timer is in the backlog too, and takes one more turn.
  expect(delivered.at(-1)!.time).toBeLessThanOrEqual(
    2 * SECOND + (queued.length + 1) * 10 * MILLISECOND,
  );
  expect(delivered.at(-1)!.time).toBeGreaterThanOrEqual(
    2 * SECOND + queued.length * 10 * MILLISECOND,
  );
});

test("a node that slows down further keeps only its current turn", () => {
  expect(backlogAfter("30s").delivered.length).toBeLessThanOrEqual(1);
});
