import { describe, expect, test } from "vitest";
import type { Behavior, Effect, Outcome } from "./behavior.ts";
import { emptyScript } from "./intervention.ts";
import { Run } from "./run.ts";
import { bareScenario } from "./testing/bare.ts";
import { stateHash } from "./testing/state-hash.ts";
import { SECOND } from "./time.ts";

/** The default details of the protocol under test. Tests vary them to see which ones affect the run hash. */
const BASELINE = {
  contextField: "stored",
  diskField: "saved",
  payloadField: "answer",
  resultField: "current",
  logId: "served",
  logField: "what",
  stateName: "serving",
  reason: "The server answered.",
  requestType: "Read",
  server: "n1",
  delay: 1_000,
  key: "x",
  outcome: "ok" as Outcome,
  value: 1 as unknown,
};
type Variation = Partial<typeof BASELINE>;

/** Runs a protocol in which a client reads one value from a server. */
function play(variation: Variation, until = SECOND): Run {
  const v = { ...BASELINE, ...variation };
  type Context = Readonly<Record<string, unknown>>;
  const send = (to: string, type: string, payload: Context = {}): Effect => ({
    type: "send",
    params: { to, message: { type, ...payload } },
  });
  const server: Behavior<Context> = {
    boot: () => ({ state: { [v.contextField]: v.value }, effects: [] }),
    react: (state) => ({
      state,
      effects: [
        { type: "persist", params: { [v.diskField]: true } },
        { type: "log", params: { name: v.logId, data: { [v.logField]: 1 } } },
        send("c1", "Reply", { [v.payloadField]: state[v.contextField] }),
      ],
    }),
    stateName: () => v.stateName,
    data: (state) => state,
  };
  const client: Behavior<Context> = {
    boot: () => ({
      state: {},
      effects: [
        {
          type: "setTimer",
          params: { id: "start", label: "start", delay: v.delay, event: { type: "start" } },
        },
      ],
    }),
    react(state, event) {
      const value = { [v.resultField]: Reflect.get(event, v.payloadField) as unknown };
      const about = { reason: v.reason };
      const effects: Effect[] =
        event.type === "start"
          ? [
              { type: "call", params: { op: 1, operation: { f: "read", key: v.key } } },
              send(v.server, v.requestType),
            ]
          : [{ type: "return", params: { op: 1, outcome: v.outcome, value, data: about } }];
      return { state, effects };
    },
    stateName: () => "running",
    data: (state) => state,
  };
  const nodes = [
    { id: "n1", kind: "server", behavior: server },
    { id: "n2", kind: "server", behavior: server },
    { id: "c1", kind: "client", behavior: client },
  ];
  const run = new Run(bareScenario({ id: "read", nodes }), emptyScript("read", 1));
  run.seek(until);
  return run;
}

test("the test protocol completes its read", () => {
  expect(play({}).world.counters.ok).toBe(1);
});

describe("the run hash stays the same", () => {
  test.each<Variation>([
    { contextField: "renamed" },
    { diskField: "renamed" },
    { payloadField: "renamed" },
    { resultField: "renamed" },
    { logId: "renamed" },
    { logField: "renamed" },
    { stateName: "renamed" },
    { reason: "Reworded." },
  ])("with %j, at every step", (variation) => {
    const times = play({})
      .events(1, play({}).world.lastEvent)
      .map(({ time }) => time);
    for (const time of times) expect(play(variation, time).hash()).toBe(play({}, time).hash());
  });
});

describe("the run hash changes", () => {
  test.each<Variation>([{ value: 2 }, { outcome: "unknown" }, { key: "y" }, { delay: 1_001 }])(
    "with %j",
    (variation) => {
      expect(play(variation).hash()).not.toBe(play({}).hash());
    },
  );

  test.each<Variation>([{ requestType: "Get" }, { server: "n2" }])(
    "with %j, as soon as the message is sent",
    (variation) => {
      expect(play(variation, BASELINE.delay).hash()).not.toBe(play({}, BASELINE.delay).hash());
    },
  );

  test("with the type, order, and nesting of the value that a read returns", () => {
    const values = [undefined, null, false, true, 0, 1, 1.5, 2 ** 32, "", "1", "1.5"];
    const lists = [[], [1], [[1]], [1, 2], [2, 1], [[1], 2], { a: 1, b: 3 }, { a: 3, b: 1 }];
    const hashes = [...values, ...lists].map((value) => play({ value }).hash());
    expect(new Set(hashes).size).toBe(hashes.length);
  });
});

test("the state hash, unlike the run hash, sees private state", () => {
  expect(stateHash(play({ contextField: "renamed" }).world)).not.toBe(stateHash(play({}).world));
});
