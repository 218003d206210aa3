import { describe, expect, test } from "vitest";
import { assuming, clocksAgree, disksSurvive, timersFire, type Assumption } from "./assumptions.ts";
import { readClock } from "./clock.ts";
import { HOLDS, type Monitor } from "./monitor.ts";
import { Run } from "./run.ts";
import { parseScript } from "./script.ts";
import { chatterScenario } from "./testing/chatter.ts";
import { SECOND, type Micros } from "./time.ts";
import { scriptSchemaOf } from "./script-schema.ts";

interface MonitorState {
  readonly broken: string | null;
  readonly count: number;
  readonly talked: Micros;
}

/**
 * An invariant that is easy to violate in tests. It holds while n1 is up and sending, n2's counter never decreases, and
 * n2's clock is accurate.
 */
const allIsWell: Monitor<MonitorState> = {
  id: "all-is-well",
  title: "All is well",
  eli5: "All is well.",
  source: "",
  start: () => ({ broken: null, count: 0, talked: 0 }),
  observe({ broken, count: last, talked: before }, { events }, world) {
    const count = Number(world.node("n2").disk["said"] ?? 0);
    const talks = events.some(({ type, node }) => type === "send" && node === "n1");
    const talked = talks ? world.time : before;
    const lately =
      (world.node("n1").status !== "up" && "n1 is down.") ||
      (count < last && "n2’s counter was reset.") ||
      (readClock(world.node("n2").clock, world.time) !== world.time && "n2’s clock is wrong.") ||
      (world.time - talked > SECOND / 2 && "n1 is silent.");
    return { broken: broken ?? (lately || null), count, talked };
  },
  check: ({ broken }) => (broken ? { verdict: "violated", eli5: broken, expert: broken } : HOLDS),
};

function resultAt(second: number, steps: readonly string[], ...assumptions: Assumption[]) {
  const scenario = {
    ...chatterScenario(),
    monitors: [assuming(allIsWell, ...assumptions)],
  };
  const run = new Run(
    scenario,
    parseScript(["scenario chatter", "seed 1", ...steps].join("\n"), scriptSchemaOf(scenario)),
  );
  run.seek(second * SECOND);
  return run.world.results[0]!;
}

describe("an invariant with an assumption", () => {
  test("can be violated while the assumption holds", () => {
    expect(resultAt(2, ["at 1s crash n1"], disksSurvive)).toEqual({
      verdict: "violated",
      eli5: "n1 is down.",
      expert: "n1 is down.",
      guaranteed: true,
    });
  });

  test("is inconclusive, with a reason, if only the violated assumption caused the failure", () => {
    const wiped = ["at 1s crash n2", "at 1.2s restart n2 wiped"];
    const { verdict, expert } = resultAt(3, wiped, disksSurvive);
    expect(verdict).toBe("unknown");
    expect(expert).toBe(
      "n2’s counter was reset. But n2’s disk was wiped at 1.20 s, and this holds only while disks survive. Nothing was guaranteed.",
    );
  });

  test("is still violated if the violated assumption is unrelated", () => {
    const other = ["at 1s crash n3", "at 1.2s restart n3 wiped"];
    expect(resultAt(3, [...other, "at 2s crash n1"], disksSurvive).verdict).toBe("violated");
    const { verdict, expert } = resultAt(
      3,
      [...other, "at 2s crash n2", "at 2.2s restart n2 wiped"],
      disksSurvive,
    );
    expect(verdict).toBe("unknown");
    expect(expert).toContain("n2’s disk was wiped at 2.20 s");
  });

  test("is still violated if the wiped disk belongs to a client", () => {
    const scenario = chatterScenario();
    const [first, second, ...others] = scenario.nodes;
    const nodes = [first!, { ...second!, kind: "client" }, ...others];
    const run = new Run(
      { ...scenario, nodes, monitors: [assuming(allIsWell, disksSurvive)] },
      parseScript(
        "scenario chatter\nseed 1\nat 1s crash n2\nat 1.2s restart n2 wiped\nat 2s crash n1",
        scriptSchemaOf(scenario),
      ),
    );
    run.seek(3 * SECOND);
    expect(run.world.results[0]!.verdict).toBe("violated");
  });

  test("stays violated if the assumption is violated later", () => {
    const later = ["at 1s crash n1", "at 1.5s crash n2", "at 2s restart n2 wiped"];
    expect(resultAt(3, later, disksSurvive).verdict).toBe("violated");
  });

  test("is guaranteed again some time after timers are released", () => {
    const held = ["at 1s hold timers", "at 1.8s crash n3"];
    expect(resultAt(3, held, timersFire(2 * SECOND))).toMatchObject({
      verdict: "unknown",
      expert: expect.stringMatching(/^n1 is silent\. But timers were put on hold at 1\.00 s/),
    });
    const briefly = ["at 1s hold timers", "at 1.1s release timers"];
    expect(resultAt(6, [...briefly, "at 5s crash n1"], timersFire(2 * SECOND)).verdict).toBe(
      "violated",
    );
    // This violation begins while the timers are on hold. Releasing them must not shift the blame to the protocol.
    const long = [...held, "at 2s release timers"];
    expect(resultAt(6, long, timersFire(2 * SECOND)).verdict).toBe("unknown");
  });

  test("is inconclusive after a brief clock error only if that error caused the failure", () => {
    const corrected = ["at 1s clock n2 +3s", "at 1.5s clock n2 +0s"];
    expect(resultAt(3, corrected, clocksAgree).verdict).toBe("unknown");
    const other = ["at 1s clock n3 +3s", "at 1.5s clock n3 +0s"];
    expect(resultAt(3, [...other, "at 2s crash n1"], clocksAgree).verdict).toBe("violated");
  });
});
