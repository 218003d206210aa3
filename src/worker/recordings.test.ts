import { expect, test } from "vitest";
import { recordingText, SMALL } from "../recordings/testing/small.ts";
import { recordingOfTrace } from "../recordings/traces.ts";
import type { Reply, Request } from "./messages/index.ts";
import { Host } from "./host.ts";
import { loadScenario, scenarioIds } from "./scenarios.ts";

function newHost() {
  const host = new Host({ ids: scenarioIds, load: loadScenario }, () => () => false);
  return async <K extends Reply["type"]>(request: Request, is: K) => {
    const reply = await host.answer(request);
    expect(reply).toMatchObject({ type: is });
    return reply as Extract<Reply, { type: K }>;
  };
}

test("a recording's script reopens at the same state", async () => {
  const ask = newHost();
  const { frame, manifest } = await ask({ type: "open", script: recordingText(SMALL) }, "opened");
  expect([frame.time, frame.end]).toEqual([0, manifest.recording?.duration]);
  expect(frame.nodes[1]?.view).toMatchObject({ role: "leader", isLeader: true });
  const there = await ask({ type: "seek", to: 3_000_000 }, "frame");
  const { text } = await ask({ type: "record" }, "recording");
  expect((await ask({ type: "open", script: text }, "opened")).frame.hash).toBe(there.frame.hash);
});

test("every message shown in a recording is later removed from the canvas", async () => {
  const ask = newHost();
  await ask({ type: "open", script: recordingText(SMALL) }, "opened");
  expect((await ask({ type: "advance", to: 50_000 }, "frame")).frame.packets).toHaveLength(2);
  expect((await ask({ type: "advance", to: 500_000 }, "frame")).frame.landed).toHaveLength(2);
});

test.each<Request>([
  { type: "act", text: "crash n1" },
  { type: "chaos", level: 2 },
  { type: "open", script: recordingText(SMALL), changes: { seed: 2 } },
])("a recording rejects $type", async (request) => {
  const ask = newHost();
  await ask({ type: "open", script: recordingText(SMALL) }, "opened");
  expect((await ask(request, "refused")).why).toMatch(
    /recording of a real system.*cannot be changed/,
  );
});

test("exporting and reimporting a ShiViz log preserves the order of events", async () => {
  const ask = newHost();
  await ask({ type: "open", script: "scenario raft-election\nat 3s crash n1\nuntil 4s" }, "opened");
  const { text } = await ask({ type: "export", as: "shiviz" }, "export");
  await ask({ type: "open", script: recordingOfTrace(text)! }, "opened");
  const again = await ask({ type: "export", as: "shiviz" }, "export");
  // The second log contains the first one's events as log events, mixed with its own sends and deliveries.
  const [first, second] = [
    eventsIn(text),
    eventsIn(again.text).filter(({ text: told }) => /^\S+ s \S+ s /.test(told)),
  ];
  expect(first.length).toBeGreaterThan(50);
  expect(orderOf(second)).toEqual(orderOf(first));
});

function eventsIn(log: string) {
  return [...log.matchAll(/(.*)\n(\S+) (\{.*\})/g)]
    .map(([, text, host, clock]) => ({
      text: text!,
      host: host!,
      clock: JSON.parse(clock!) as Record<string, number>,
    }))
    .sort((a, b) => a.host.localeCompare(b.host));
}

/** For each event, which events happened before it. */
function orderOf(events: ReturnType<typeof eventsIn>): string[] {
  return events.map(({ clock }) =>
    events.map((other) => Number((clock[other.host] ?? 0) >= other.clock[other.host]!)).join(""),
  );
}
