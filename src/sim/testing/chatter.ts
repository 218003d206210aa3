/** A scenario for testing the simulator itself. Its nodes send messages at random and keep a message counter on disk. */
import { between, drawAgain, happens, pick } from "../random.ts";
import type { Behavior, Boot, Effect, NodeId, NodeEvent } from "../behavior.ts";
import type { Scenario } from "../scenario.ts";
import { MILLISECOND } from "../time.ts";
import { bareScenario } from "./bare.ts";

export interface ChatterState {
  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  /** The last 64 messages received since boot, in order, as `sender:number`. */
  readonly heard: readonly string[];
  /** The number of the last message sent. Stored on disk. */
  readonly said: number;
  /** The number of steps since boot. Not stored on disk. */
  readonly steps: number;
  /** The contents of the disk at boot. */
  readonly woke: unknown;
  readonly wakes: readonly number[];
}

const chat = (id: string, delay: number): Effect => ({
  type: "setTimer",
  params: { id, label: "chat", delay, event: { type: "chat" } },
});

const chatter: Behavior<ChatterState> = {
  boot(boot: Boot) {
    const said = (boot.disk["said"] as number | undefined) ?? 0;
    const state: ChatterState = {
      id: boot.id,
      peers: boot.peers,
      heard: [],
      said,
      steps: 0,
      woke: boot.disk,
      wakes: [boot.now],
    };
    return { state, effects: [chat("chat", between(boot.random, 1, 40 * MILLISECOND))] };
  },
  react(state: ChatterState, event: NodeEvent) {
    const steps = state.steps + 1;
    if (event.type === "chat") {
      const to = pick(drawAgain(event.random, 1), state.peers);
      const said = state.said + 1;
      const all = happens(drawAgain(event.random, 2), 0.2);
      const message = { type: "Talk", number: said };
      const effects: Effect[] = [
        { type: "persist", params: { said } },
        all
          ? { type: "broadcast", params: { to: state.peers, message } }
          : { type: "send", params: { to, message } },
        chat("chat", between(event.random, 5 * MILLISECOND, 60 * MILLISECOND)),
      ];
      return {
        state: { ...state, steps, said, wakes: [...state.wakes, event.now].slice(-8) },
        effects,
      };
    }
    if (event.type === "Talk") {
      const { number } = event as NodeEvent & { number: number };
      if (
        number === 13 &&
        (event as NodeEvent & { from: string }).from === "n3" &&
        state.id === "bad"
      )
        throw new Error("thirteen");
      const heard = [...state.heard, `${event.from}:${number}`].slice(-64);
      return {
        state: { ...state, steps, heard },
        effects: [{ type: "log", params: { name: "heard", data: { number } } }],
      };
    }
    return { state: { ...state, steps }, effects: [] };
  },
  stateName: (state) => (state.said % 10 < 5 ? "calm" : "lively"),
  data: (state) => state,
};

/** Returns the scenario with `count` nodes, `n1` to `nN`. If `last` is given, it replaces the last node's ID. */
export function chatterScenario(count = 4, last: NodeId | null = null): Scenario {
  const ids = Array.from({ length: count }, (_, i) =>
    last !== null && i === count - 1 ? last : `n${i + 1}`,
  );
  return bareScenario({
    id: "chatter",
    nodes: ids.map((id) => ({ id, kind: "talker", behavior: chatter })),
    parameters: [
      {
        id: "mood",
        label: "mood",
        help: "",
        values: [
          { value: "good", label: "good" },
          { value: "bad", label: "bad" },
        ],
      },
    ],
    rules: [{ id: "manners", label: "manners", eli5: "", expert: "", source: "" }],
    faults: {
      crash: true,
      cut: true,
      partition: true,
      pause: true,
      loss: 0.3,
      duplication: 0.3,
      drift: 0.2,
      down: 2,
    },
    timers: ["chat"],
    byzantineBehaviors: [
      { id: "silent", label: "silent", help: "", kinds: ["talker"], says: () => null },
      {
        id: "mumbles",
        label: "mumbles",
        help: "",
        kinds: ["talker"],
        says: (message, { to }) => ({ ...message, number: to === "n1" ? 0 : -1 }),
      },
    ],
  });
}

/**
 * Returns a chatter scenario with two parameters that can be set only before the run starts. `talkers` is the number of
 * nodes (3, 2, or 5). If `disk` is set to `notes`, n1 starts with a message counter of 10.
 */
export function chosenScenario(): Scenario {
  const values = (...all: string[]) => all.map((value) => ({ value, label: value }));
  return {
    ...chatterScenario(3),
    id: "chosen",
    parameters: [
      { id: "talkers", label: "talkers", help: "", atStart: true, values: values("3", "2", "5") },
      { id: "disk", label: "disk", help: "", atStart: true, values: values("empty", "notes") },
      { id: "mood", label: "mood", help: "", values: values("good", "bad") },
    ],
    variant({ talkers, disk }) {
      const { nodes } = chatterScenario(Number(talkers));
      if (disk === "empty") return { nodes };
      const [first, ...others] = nodes;
      return { nodes: [{ ...first!, disk: { said: 10 } }, ...others] };
    },
  };
}
