import { expect, test } from "vitest";
import { groupFault } from "../../sim/active-fault.ts";
import type { Behavior, Effect } from "../../sim/behavior.ts";
import { Run } from "../../sim/run.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { parseScript } from "../../sim/script.ts";
import { bareScenario } from "../../sim/testing/bare.ts";
import { SECOND } from "../../sim/time.ts";
import { clientsServed } from "./progress.ts";

const TICK: Effect = {
  type: "setTimer",
  params: { id: "tick", label: "tick", delay: SECOND, event: { type: "tick" } },
};
const STATELESS = { stateName: () => "up", data: () => null };

/** Starts an operation every second, alternating between reads and writes, and gives up on it at the next one. */
function client(timesOut: boolean): Behavior<{ readonly op: number; readonly open: boolean }> {
  return {
    ...STATELESS,
    boot: () => ({ state: { op: 0, open: false }, effects: [TICK] }),
    react({ op, open }, { type }) {
      const end = (outcome: "ok" | "fail"): Effect[] =>
        open ? [{ type: "return", params: { op, outcome } }] : [];
      if (type !== "tick") return { state: { op, open: false }, effects: end("ok") };
      if (open && !timesOut) return { state: { op, open }, effects: [] };
      const f = op % 2 === 0 ? "read" : "write";
      const call: Effect = { type: "call", params: { op: op + 1, operation: { f } } };
      const send: Effect = { type: "send", params: { to: "s", message: { type: f } } };
      return { state: { op: op + 1, open: true }, effects: [...end("fail"), call, send, TICK] };
    },
  };
}

/** Has a bug: once it has restarted, it answers only reads. */
const server: Behavior<boolean> = {
  ...STATELESS,
  boot: ({ disk }) => ({
    state: disk["booted"] === true,
    effects: [{ type: "persist", params: { booted: true } }],
  }),
  react: (restarted, { type }) => ({
    state: restarted,
    effects:
      restarted && type === "write"
        ? []
        : [{ type: "send", params: { to: "c", message: { type: "reply" } } }],
  }),
};

function resultAt(seconds: number, lines: readonly string[], timesOut = true) {
  const scenario = bareScenario({
    id: "toy",
    nodes: [
      { id: "s", kind: "server", behavior: server },
      { id: "c", kind: "client", behavior: client(timesOut) },
    ],
    monitors: [
      clientsServed({ within: 5 * SECOND, blockedBy: (world, id) => groupFault(world, ["s", id]) }),
    ],
  });
  const text = ["scenario toy", ...lines].join("\n");
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(seconds * SECOND);
  return run.world.results[0]!;
}

test("it holds, with its time limit stated, once a client has been served", () => {
  expect(resultAt(0.5, []).verdict).toBe("not-checked");
  expect(resultAt(30, [])).toMatchObject({
    verdict: "holds",
    expert: "No client has gone unserved for more than 5.0 s.",
  });
});

test("outside the model, it isn't checked, and it says that the client isn't served", () => {
  expect(resultAt(3, ["at 2.5s crash s"])).toMatchObject({ reason: "s is down" });
  expect(resultAt(30, ["at 2.5s crash s"]).expert).toBe(
    "c hasn’t been served since its request at 3.00 s. Nothing is guaranteed right now, because s is down.",
  );
});

test("the time limit starts when the fault is repaired", () => {
  const lines = ["at 2.5s cut c-s", "at 20.5s heal"];
  expect(resultAt(20.6, lines).reason).toBe("the system has until 25.50 s to recover");
  expect(resultAt(30, lines).verdict).toBe("holds");
});

test("successful reads don't hide writes that keep failing, and the violation ends with them", () => {
  const lines = ["at 2.5s crash s", "at 2.6s restart s"];
  expect(resultAt(15, lines)).toMatchObject({ verdict: "violated", guaranteed: true });
  const repaired = [...lines, "at 15.5s crash s", "at 15.6s restart s wiped"];
  expect(resultAt(25, repaired).verdict).toBe("holds");
});

test("a request that can never return is a violation, although no later step would notice it", () => {
  expect(resultAt(6, ["at 2.5s crash s", "at 2.6s restart s"], false).verdict).toBe("violated");
});
