import { describe, expect, it } from "vitest";
import type { Message } from "../sim/behavior.ts";
import { HOLDS, type Metric, type Monitor, type StepView } from "../sim/monitor.ts";
import { TraceRecord, type TraceEvent, type TraceEventType } from "../sim/trace.ts";
import type { World } from "../sim/world.ts";
import { defineChecks, violated } from "./invariants.ts";
import type { LogEvents } from "./logs.ts";

const logEvents = {
  granted: (_, { token }: { readonly token: number }) => ({
    eli5: `You have number ${token}.`,
    expert: `Token ${token} is granted.`,
    source: "",
    weight: "event",
  }),
} satisfies LogEvents;

type TestMessage = (Message & { type: "Ask"; asks: number }) | (Message & { type: "Answer" });

const { defineInvariant, defineMonitor, defineMetric } = defineChecks<
  typeof logEvents,
  TestMessage
>();
const world = {} as World;

let events = 0;
function traceEvent(type: TraceEventType, data: unknown): TraceEvent {
  return new TraceRecord(++events, 0, type, "a", "b", 0, 0, data) as TraceEvent;
}
const granted = (token: number) => traceEvent("log", { name: "granted", data: { token } });
const sent = (message: TestMessage) => traceEvent("send", { message });

/**
 * Runs a monitor or metric over `steps`, where each step is a list of trace events. Returns the initial state, followed
 * by the state after each step.
 */
function statesAfter<M>(fold: Monitor<M> | Metric<M>, ...steps: readonly TraceEvent[][]): M[] {
  const states = [fold.start(world)];
  for (const stepEvents of steps) {
    const step: StepView = { node: null, before: undefined, events: stepEvents, replay: null };
    states.push(fold.observe(states.at(-1)!, step, world));
  }
  return states;
}

describe("an invariant", () => {
  const grows = defineInvariant<number>({
    id: "tokens",
    title: "Tokens grow",
    eli5: "",
    source: "",
    start: () => 0,
    on: {
      log: {
        granted: (last, { token }, { id, node }) =>
          token > last
            ? token
            : violated({ eli5: "s", expert: `${token}`, nodes: [node], events: [0, id] }),
      },
    },
  });

  it("updates its state for relevant events and returns the same object for others", () => {
    const [initial, first, same] = statesAfter(
      grows,
      [granted(2), granted(3)],
      [sent({ type: "Answer" })],
    );
    expect(initial).toEqual({ state: 0, result: HOLDS });
    expect(first).toEqual({ state: 3, result: HOLDS });
    expect(same).toBe(first);
  });

  it("stays violated and keeps the first violation", () => {
    const late = granted(3);
    const [, , broken, later] = statesAfter(grows, [granted(4)], [late, granted(2)], [granted(1)]);
    expect(grows.check(broken!, world)).toEqual({
      verdict: "violated",
      ...{ eli5: "s", expert: "3", nodes: ["a"], events: [late.id] },
    });
    expect(later).toBe(broken);
  });
});

describe("a monitor", () => {
  it("can hold again after a violation", () => {
    const even = defineMonitor<number>({
      id: "even",
      title: "The last token is even",
      eli5: "",
      source: "",
      start: () => 0,
      on: { log: { granted: (_, { token }) => token } },
      check: (token) => (token % 2 === 0 ? HOLDS : { verdict: "violated" }),
    });
    const states = statesAfter(even, [granted(1)], [granted(2)]);
    expect(states.map((state) => even.check(state, world).verdict)).toEqual([
      "holds",
      "violated",
      "holds",
    ]);
  });
});

describe("a metric", () => {
  const asked = defineMetric<{ readonly asks: number; readonly steps: number }>({
    id: "asked",
    start: () => ({ asks: 0, steps: 0 }),
    on: { send: { Ask: (state, { asks }) => ({ ...state, asks: state.asks + asks }) } },
    step: (state, { events: { length } }) =>
      length === 0 ? state : { ...state, steps: state.steps + 1 },
    read: () => [],
  });

  it("runs the handler for each message type, then the step handler", () => {
    const ask = sent({ type: "Ask", asks: 2 });
    const states = statesAfter(asked, [ask, sent({ type: "Answer" }), ask], []);
    expect(states[1]).toEqual({ asks: 4, steps: 1 });
    expect(states[2]).toBe(states[1]);
  });
});
