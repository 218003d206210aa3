/**
 * A minimal lesson for testing the search. A sender broadcasts increasing numbers, and three receivers record them.
 * Turning off a rule introduces a bug, and each bug takes a known number of interventions to trigger.
 */
import type { Behavior, Boot, Effect, NodeId, NodeEvent } from "../../sim/behavior.ts";
import { HOLDS, type CheckResult, type Monitor } from "../../sim/monitor.ts";
import type { LessonScenario } from "../../sdk/lesson-scenario.ts";
import { bareLesson } from "../../sdk/testing/bare-lesson.ts";
import { MILLISECOND } from "../../sim/time.ts";
import type { NodeRenderer } from "../../sdk/view/view.ts";

const NUMBERS = 4;

interface Add extends NodeEvent {
  readonly type: "Add";
  readonly number: number;
}

interface Counting {
  readonly next: number;
  readonly receivers: readonly NodeId[];
}

const count = (next: number): Effect => ({
  type: "setTimer",
  params: {
    id: "count",
    label: "count",
    delay: 100 * MILLISECOND,
    event: { type: `count${next}` },
  },
});

const sender: Behavior<Counting> = {
  boot: ({ members }) => ({
    state: { next: 1, receivers: members["receiver"] ?? [] },
    effects: [count(1)],
  }),
  react(state, event) {
    if (!event.type.startsWith("count")) return { state, effects: [] };
    const next = state.next + 1;
    const message = { type: "Add", number: state.next };
    return {
      state: { ...state, next },
      effects: [
        { type: "broadcast", params: { to: state.receivers, message } },
        ...(next <= NUMBERS ? [count(next)] : []),
      ],
    };
  },
  stateName: () => "counting",
  data: (state) => state,
};

interface Receiving {
  readonly taken: readonly number[];
  readonly rules: Readonly<Record<string, boolean>>;
}

const receiver: Behavior<Receiving> = {
  boot: ({ disk, settings }: Boot) => ({
    state: { taken: (disk["taken"] as readonly number[] | undefined) ?? [], rules: settings.rules },
    effects: [],
  }),
  react(state, event) {
    if (event.type !== "Add") return { state, effects: [] };
    const { number } = event as Add;
    const { taken, rules } = state;
    if (rules["no-repeats"] && taken.includes(number)) return { state, effects: [] };
    // Ignore a number that arrives after a higher one, including a late duplicate.
    if (rules["no-laggards"] && taken.some((other) => other > number))
      return { state, effects: [] };
    const next = [...taken, number];
    return {
      state: { ...state, taken: next },
      effects: rules["on-disk"] ? [{ type: "persist", params: { taken: next } }] : [],
    };
  },
  stateName: () => "receiving",
  data: (state) => state,
};

const renderer: NodeRenderer = {
  body: "server",
  room: {},
  view: (state) => ({
    role: "node",
    tone: "plain",
    shape: "circle",
    fields: [],
    cells: ((state as Partial<Receiving>).taken ?? []).map((number) => ({
      text: String(number),
      settled: true,
      title: "",
    })),
  }),
  down: () => ({ cells: [], fields: [] }),
  message: ({ type }) => ({ glyph: "circle", tone: "plain", label: type, fields: [] }),
  narrate: () => null,
};

/** Builds an invariant that compares one receiver's numbers before and after a step. */
function invariant(
  id: string,
  broken: (taken: readonly number[], before: readonly number[]) => boolean,
): Monitor<{
  readonly taken: Readonly<Record<NodeId, readonly number[]>>;
  readonly result: CheckResult;
}> {
  return {
    id,
    title: id,
    eli5: id,
    source: "",
    start: () => ({ taken: {}, result: HOLDS }),
    observe(state, { node, events }) {
      if (node?.spec.kind !== "receiver" || node.state === undefined) return state;
      const { taken } = node.state as Receiving;
      const before = state.taken[node.spec.id] ?? [];
      if (taken === before || state.result.verdict === "violated") return state;
      const result: CheckResult = broken(taken, before)
        ? {
            verdict: "violated",
            eli5: `${node.spec.id} breaks ${id}.`,
            expert: `${node.spec.id} has ${taken.join(" ")} after ${before.join(" ")}.`,
            nodes: [node.spec.id],
            events: events.map((event) => event.id).slice(0, 1),
          }
        : HOLDS;
      return { taken: { ...state.taken, [node.spec.id]: taken }, result };
    },
    check: (state) => state.result,
  };
}

const rule = (id: string) => ({ id, label: id, eli5: "", expert: "", source: "" });

/** Link latency is fixed, so messages are reordered only by an intervention. */
export const planted: LessonScenario = bareLesson({
  id: "planted",
  nodes: [
    { id: "s", kind: "sender", behavior: sender },
    ...["r1", "r2", "r3"].map((id) => ({
      id,
      kind: "receiver",
      behavior: receiver,
    })),
  ],
  links: (from) =>
    from.kind === "sender" ? { latency: { type: "fixed", value: 30 * MILLISECOND } } : null,
  renderers: { sender: renderer, receiver: renderer },
  rules: [rule("on-disk"), rule("no-repeats"), rule("no-laggards")],
  monitors: [
    // Violating this requires a receiver to crash and restart after it receives a number.
    invariant("nothing-forgotten", (taken, before) => taken.length < before.length),
    // Violating this requires one duplicated message.
    invariant("nothing-twice", (taken) => new Set(taken).size < taken.length),
    // Violating this requires one reordered message.
    invariant("in-order", (taken) => taken.some((number, i) => i > 0 && number < taken[i - 1]!)),
  ],
  faults: {
    crash: true,
    cut: true,
    partition: true,
    pause: true,
    loss: 0.1,
    duplication: 0.1,
    drift: 0,
    down: 1,
  },
  timers: ["count"],
  recovery: 1_000 * MILLISECOND,
});
