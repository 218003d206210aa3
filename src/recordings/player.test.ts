import { describe, expect, it } from "vitest";
import { check } from "../checker/offline/check.ts";
import { historyIn } from "../checker/run-operations.ts";
import { formatEvent, summarizeWorld } from "../sdk/view/run-text.ts";
import { Run } from "../sim/run.ts";
import { stateHash } from "../sim/testing/state-hash.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { SECOND } from "../sim/time.ts";
import { readHistoryOrRecording } from "./history.ts";
import { openRecording } from "./open.ts";
import { readRecording } from "./read.ts";
import { playable } from "./scenario.ts";
import { recordingText, SMALL } from "./testing/small.ts";

function runOf(lines = SMALL, header = {}, traceBudget?: number): Run<LessonScenario> {
  const { scenario, script } = playable(readRecording(recordingText(lines, header)));
  return new Run(scenario, script, traceBudget);
}

function eventsOf(run: Run<LessonScenario>) {
  run.seek(3_600 * SECOND);
  return run.events(1, run.world.lastEvent);
}

describe("playing a recording", () => {
  it("uses the recorded times, applies the cut, and stops at the end", () => {
    const run = runOf();
    const lines = eventsOf(run).map((event) => `${event.time} ${formatEvent(event, run.scenario)}`);
    expect(lines).toEqual(
      expect.arrayContaining([
        "0 n2 BECOMES leader",
        "1943 n2 gets “Prop” from n1",
        "31340 c1 RETURNS write 1: ok",
        "2000000 SCRIPT partition n2 | n1 n3",
        "2233549 n2 → n1  “212 bytes” is lost: cut",
        "15183549 n3 gets “Heartbeat, term 2” from n2",
      ]),
    );
    expect(run.time).toBe(15_183_549);
  });

  it("distinguishes a request that timed out from one that was refused", () => {
    const read = { kind: "operation", client: "c1", f: "read", took: 10, outcome: "fail" };
    const run = runOf([
      { ...read, time: 0, error: "no answer in 2 s" },
      { ...read, time: 20, error: "leader changed" },
    ]);
    expect(eventsOf(run).flatMap((e) => (e.type === "return" ? [e.data.data] : []))).toEqual([
      { reason: "no answer in 2 s", answered: false },
      { reason: "leader changed" },
    ]);
  });

  it("links only the causes that the recording names", () => {
    const run = runOf();
    const events = eventsOf(run);
    const chain: string[] = [];
    for (
      let event = events.find(({ time }) => time === 2_040);
      event;
      event = events[event.cause - 1]
    )
      chain.push(`${event.type} ${event.node}`);
    expect(chain).toEqual(["deliver n3", "send n2", "deliver n2", "send n1", "call c1"]);
    expect(events.find(({ time }) => time === 2_083_549)?.cause).toBe(0);
  });

  it("keeps fast messages visible and shows late ones waiting at their sender", () => {
    const run = runOf();
    const visibleAt = (time: number) => {
      run.seek(time);
      return summarizeWorld(run.world, run.scenario).messages.map((text) =>
        text.replace(/ \(.*\)/, ""),
      );
    };
    expect(visibleAt(51_892)).toEqual(["n1 → n2  “Prop”, 50 %", "n2 → n3  “App, term 2”, 50 %"]);
    expect(visibleAt(SECOND)).toEqual([]);
    expect(visibleAt(13 * SECOND)).toEqual(["n2 → n3  “Heartbeat, term 2”, stalled"]);
    expect(visibleAt(15_133_549)).toEqual(["n2 → n3  “Heartbeat, term 2”, 50 %"]);
  });

  it("reaches the same state regardless of earlier seeks", () => {
    const many = Array.from({ length: 3_000 }, (_, i) => [
      i * 5_000,
      "n1",
      "n3",
      i % 7 ? 30 : null,
      "A",
    ]);
    const [straight, wandering] = [runOf([...SMALL, ...many]), runOf([...SMALL, ...many], {}, 100)];
    for (const time of [15, 1, 9, 2.05, 7.5]) wandering.seek(time * SECOND);
    straight.seek(7.5 * SECOND);
    expect(stateHash(wandering.world)).toBe(stateHash(straight.world));
    expect(eventsOf(wandering)).toEqual(eventsOf(straight));
  });

  it("rejects interventions", async () => {
    expect(() => runOf().intervene({ at: 0, what: { type: "crash", node: "n1" } })).toThrow(
      "cannot be changed",
    );
    const script = "scenario cap\nrecording galera\nat 1s heal";
    await expect(openRecording(script, {})).rejects.toThrow("cannot be changed");
  });
});

describe("checking a recording", () => {
  const read = {
    time: 5 * SECOND,
    kind: "operation",
    client: "c1",
    f: "read",
    key: "x",
    took: 9,
    outcome: "ok",
  };

  it("finds a stale read, cites its line, and includes the cut as a fault", () => {
    const text = recordingText([...SMALL, { ...read, value: 0 }], {
      initial: 0,
      model: "register",
    });
    const { history, model } = readHistoryOrRecording(text);
    const { answer, last } = check(history, { model });
    expect([answer, history.operations[last!]?.line]).toEqual(["no", 13]);
    expect(history.faults).toMatchObject([{ time: { from: 2 * SECOND, to: 12 * SECOND } }]);
  });

  it("uses the register's initial value", () => {
    const lines = [{ ...read, value: 7 }];
    expect(check(readHistoryOrRecording(recordingText(lines, { initial: 7 })).history).answer).toBe(
      "yes",
    );
    expect(historyIn(runOf(lines, { initial: 7 }))).toMatchObject([
      { client: null, operation: { value: 7 } },
    ]);
  });
});
