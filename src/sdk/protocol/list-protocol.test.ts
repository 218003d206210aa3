/** Tests the actions of `listProtocol` on a simple counter node. */
import { expect, expectTypeOf, test } from "vitest";
import type { Boot } from "../../sim/behavior.ts";
import { contextOf } from "./machine.ts";
import type { LogEvent, LogEvents } from "../logs.ts";
import { listProtocol, type BootEvent } from "./list-protocol.ts";

interface Counter {
  readonly count: number;
  readonly parameters: Readonly<Record<string, string>>;
}

interface Add {
  readonly amount: number;
}

const builders = listProtocol<
  Counter,
  { started: LogEvent<{ at: number }>; large: LogEvent<{ count: number }> }
>()({
  guards: { positive: (_, { amount }: Add) => amount > 0 },
  delays: {
    tick: ({ parameters }, random, { monotonic }) =>
      Number(parameters["pace"]) + random + monotonic,
  },
});

const counter = (on = {}) =>
  builders.machine({
    id: "counter",
    context: ({ input }) => ({ count: 0, parameters: input.settings.parameters }),
    entry: builders.log("started", (_, { now }: BootEvent) => ({ at: now })),
    after: { tick: { actions: builders.restart("tick") } },
    on: {
      Add: {
        guard: "positive",
        actions: [
          builders.assign(({ count }, { amount }: Add) => ({ count: count + amount })),
          builders.persist(({ count }) => ({ count })),
          builders.reply(({ count }) => (count > 9 ? { type: "Full" } : null)),
          builders.log("large", ({ count }) => (count > 9 ? { count } : null)),
        ],
      },
      Wait: { actions: builders.restart("tick") },
      ...on,
    },
  });

test("a guard or action for one message doesn't type-check under another", () => {
  type Vote = { type: "Vote"; term: number };
  const { machine, assign } = listProtocol<{ term: number }, LogEvents, Vote | { type: "Ping" }>()({
    guards: { newer: (own, { term }: Vote) => term > own.term },
    delays: {},
  });
  type On = NonNullable<Parameters<typeof machine>[0]["on"]>;
  const adopt = { actions: assign((_, { term }: Vote) => ({ term })) };
  expectTypeOf(adopt).toExtend<On["Vote"]>();
  expectTypeOf(adopt).not.toExtend<On["Ping"]>();
  expectTypeOf({ guard: "newer" } as const).toExtend<On["Vote"]>();
  expectTypeOf({ guard: "newer" } as const).not.toExtend<On["Ping"]>();
});

const clocks = { now: 5_000, monotonic: 20, random: 3 };
const settingsAt = (pace: string) => ({ parameters: { pace }, rules: { careful: true } });
const boot: Boot = {
  id: "n1",
  peers: [],
  members: {},
  disk: {},
  settings: settingsAt("100"),
  config: null,
  ...clocks,
};

/** Boots a node, delivers an event from n2, and returns the resulting context and effects. */
function deliver(type: string, fields = {}, node = counter()) {
  const { state, effects } = node.react(node.boot(boot).state, {
    type,
    from: "n2",
    ...clocks,
    ...fields,
  });
  return {
    context: contextOf<Counter>({ state })!,
    effects: effects.map((effect) => [effect.type, effect.params]),
  };
}

test("actions and delays receive the clocks and the random value at boot", () => {
  const params = counter()
    .boot(boot)
    .effects.map((effect) => effect.params);
  expect(params).toContainEqual({ name: "started", data: { at: 5_000 } });
  expect(params).toContainEqual(expect.objectContaining({ label: "tick", delay: 123 }));
});

test("a guard receives the message", () => {
  expect(deliver("Add", { amount: -1 })).toMatchObject({ context: { count: 0 }, effects: [] });
});

test("effects see earlier assignments, and a reply goes to the sender", () => {
  expect(deliver("Add", { amount: 10 }).effects).toEqual([
    ["persist", { count: 10 }],
    ["send", { to: "n2", message: { type: "Full" } }],
    ["log", { name: "large", data: { count: 10 } }],
  ]);
});

test("a reply or log event is skipped when its function returns null", () => {
  expect(deliver("Add", { amount: 1 }).effects).toEqual([["persist", { count: 1 }]]);
});

test("restarting a timer reevaluates its delay", () => {
  expect(deliver("Wait", { random: 9 }).effects).toEqual([
    ["restartTimer", { label: "tick", delay: 129 }],
  ]);
});

test("a node updates only the settings fields that its context has", () => {
  const { context } = deliver("settings", { settings: settingsAt("200") });
  expect(context).toEqual({ count: 0, parameters: { pace: "200" } });
});

test("a timer that depends on a parameter restarts only when the parameter changes", () => {
  const paced = counter({ settings: { actions: builders.applySettings({ pace: ["tick"] }) } });
  const set = (pace: string) => deliver("settings", { settings: settingsAt(pace) }, paced).effects;
  expect(set("200")).toEqual([["restartTimer", { label: "tick", delay: 223 }]]);
  expect(set("100")).not.toContainEqual(["restartTimer", { label: "tick", delay: 123 }]);
});
