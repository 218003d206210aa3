/** Tests guards, delays, and settings on a simple counter node. */
import { expect, test } from "vitest";
import type { Boot, Message } from "../../sim/behavior.ts";
import { contextOf, type BootEvent } from "./machine.ts";
import type { LogEvent } from "../logs.ts";
import { protocol } from "./protocol.ts";

interface Counter {
  readonly count: number;
  readonly parameters: Readonly<Record<string, string>>;
}

interface Add {
  readonly amount: number;
}

const { machine, action, restartTimer, applySettings } = protocol<
  Message,
  { started: LogEvent<{ at: number }>; large: LogEvent<{ count: number }> },
  Counter
>()({
  initialContext: ({ settings }) => ({ count: 0, parameters: settings.parameters }),
  durable: ["count"],
  guards: { positive: (_, { amount }: Add) => amount > 0 },
  delays: {
    tick: ({ parameters }, random, { monotonic }) =>
      Number(parameters["pace"]) + random + monotonic,
  },
});

const add = action((node, { amount }: Add) => {
  node.assign({ count: node.context.count + amount });
  const { count } = node.context;
  if (count <= 9) return;
  node.reply({ type: "Full" });
  node.log("large", { count });
});

const counter = (on = {}) =>
  machine({
    id: "counter",
    entry: action((node, { now }: BootEvent) => node.log("started", { at: now })),
    after: { tick: { actions: restartTimer("tick") } },
    on: {
      Add: { guard: "positive", actions: add },
      Wait: { actions: restartTimer("tick") },
      ...on,
    },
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
  const paced = counter({ settings: { actions: applySettings({ pace: ["tick"] }) } });
  const set = (pace: string) => deliver("settings", { settings: settingsAt(pace) }, paced).effects;
  expect(set("200")).toEqual([["restartTimer", { label: "tick", delay: 223 }]]);
  expect(set("100")).not.toContainEqual(["restartTimer", { label: "tick", delay: 123 }]);
});
