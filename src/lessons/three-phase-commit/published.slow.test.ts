/** Checks the lesson's numbers and claims against runs of the protocol. */
import { expect, test } from "vitest";
import { SECOND, type LessonScenario } from "#sdk";
import { emptyScript } from "../../sim/intervention.ts";
import { randomFaults } from "../../sim/random-faults.ts";
import { Run } from "../../sim/run.ts";
import { participantIn, preparedOf } from "../../protocols/two-phase-commit/selectors.ts";
import { figureOf, play } from "../testing/play.ts";
import { outcome } from "../../protocols/three-phase-commit/metrics.ts";
import { scenario } from "./scenario.ts";

const booking = (settings: string, faults: string, seconds: number): Run<LessonScenario> =>
  play(
    scenario,
    `set workload off; latency all 100ms; ${settings}; at 1s client c1 book mon; ${faults}`,
    seconds,
  );

/** Returns how many participants have committed, have aborted, and are waiting. */
const counted = ({ world }: Run<LessonScenario>) =>
  outcome.read(0, world).map(({ value }) => value);

test.each([
  { participants: 3, protocol: "2PC", acknowledged: true, messages: 12 },
  { participants: 3, protocol: "3PC", acknowledged: true, messages: 18 },
  { participants: 3, protocol: "E3PC", acknowledged: true, messages: 18 },
  { participants: 5, protocol: "2PC", acknowledged: false, messages: 15 },
  { participants: 5, protocol: "3PC", acknowledged: false, messages: 25 },
])("$protocol, $participants participants: $messages messages", (row) => {
  const run = booking(`set protocol ${row.protocol}; set participants ${row.participants}`, "", 5);
  const sent = run
    .events(1, run.trace.last)
    .flatMap(({ type, data }) => (type === "send" && "tx" in data.message ? [data.message] : []));
  expect(sent.filter(({ type }) => row.acknowledged || type !== "Ack")).toHaveLength(row.messages);
  expect(figureOf(run, "cost")).toMatchObject({
    below: expect.stringMatching(`^${sent.length} sent\\. .* = ${sent.length}\\.$`),
  });
});

test.each([
  { settings: "set protocol 3PC", ends: [2, 3, 0] },
  { settings: "rule ask-the-others off", ends: [2, 3, 0] },
  { settings: "set protocol 2PC", ends: [2, 0, 3] },
  { settings: "set protocol E3PC", ends: [0, 3, 2] },
])("a partition when two of five have heard from tm: $settings", ({ settings, ends }) => {
  const split = "at 1.32s partition tm p1 p2 c1 | p3 p4 p5";
  expect(counted(booking(`set participants 5; ${settings}`, split, 9))).toEqual(ends);
});

test("late messages also split the decision", () => {
  const late = "at 1.25s latency all 3s; at 1.25s latency tm-p1 100ms";
  expect(counted(booking("seed 1", late, 3.5))).toEqual([1, 2, 0]);
});

test("a stall splits the decision, which is reported as outside the model", () => {
  const run = booking("seed 1", "at 1.32s stall tm p1 c1 | p2 p3", 3.5);
  expect(counted(run)).toEqual([1, 2, 0]);
  const underCrashes = scenario.monitors.findIndex(({ id }) => id === "ac1-under-crashes");
  expect(run.world.results[underCrashes]).toMatchObject({
    verdict: "unknown",
    expert: expect.stringContaining("a link was stalled"),
  });
});

test("after a total failure the participants wait until all have restarted", () => {
  const crashes = ["tm", "p1", "p2", "p3"].map((node) => `at 1.45s crash ${node}`).join("; ");
  const faults = `${crashes}; at 2s restart p1; at 2s restart p2; at 6s restart p3`;
  expect(counted(booking("seed 1", faults, 6))).toEqual([0, 0, 3]);
  expect(counted(booking("seed 1", faults, 9))).toEqual([3, 0, 0]);
});

test("if nodes only crash, they agree no matter how many are down", () => {
  const none = { cut: false, partition: false, pause: false, loss: 0, drift: 0 };
  const crashing = { ...scenario, faults: { ...scenario.faults, ...none } };
  for (let seed = 1; seed <= 60; seed++) {
    const steps = randomFaults(crashing, seed, 12 * SECOND);
    const run = new Run(scenario, { ...emptyScript(scenario.id, seed), steps });
    run.seek(16 * SECOND);
    // The last monitor checks progress, and its time limit may not have passed since the last restart.
    const conditions = run.world.results.slice(0, -1);
    expect(conditions.filter(({ verdict }) => verdict !== "holds")).toEqual([]);
    expect(run.world.results.at(-1)!.verdict).toMatch(/^(holds|not-checked)$/);
  }
});

test("a participant that keeps running is not blocked when all others crash", () => {
  for (const ms of [1_150, 1_250, 1_350, 1_450, 1_550])
    for (const second of [1_700, 2_250, 2_450, 2_650]) {
      const faults = `at ${ms}ms crash p3; at ${ms}ms crash tm; at ${second}ms crash p1`;
      const p2 = participantIn(booking("seed 1", faults, 5).world.node("p2"))!;
      expect(preparedOf(p2), faults).toEqual([]);
    }
});
