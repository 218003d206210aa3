/** Tests timers with explicit IDs. Several timers can share a label, and each can be canceled separately. */
import { expect, test } from "vitest";
import { setup } from "xstate";
import type { Boot } from "../../sim/behavior.ts";
import { effects } from "../../sim/statechart/stepper.ts";
import { defineNode } from "./machine.ts";

const machine = setup({ actions: effects }).createMachine({
  entry: [1, 2].map((worker) => ({
    type: "setTimer" as const,
    params: {
      id: `serviceTime.${worker}`,
      label: "serviceTime",
      delay: 100 * worker,
      event: { type: "done", worker },
    },
  })),
  on: {
    done: {
      actions: [{ type: "cancelTimer", params: { id: "serviceTime.2" } }],
    },
  },
});

test("a machine starts and cancels timers by ID", () => {
  const node = defineNode(machine);
  const boot: Boot = {
    id: "n1",
    peers: [],
    members: {},
    disk: {},
    settings: { parameters: {}, rules: {} },
    config: null,
    now: 0,
    monotonic: 0,
    random: 1,
  };
  const { state, effects: started } = node.boot(boot);
  expect(started.map(({ params }) => params)).toEqual([
    expect.objectContaining({ id: "serviceTime.1", label: "serviceTime", delay: 100 }),
    expect.objectContaining({ id: "serviceTime.2", label: "serviceTime", delay: 200 }),
  ]);
  const { effects: canceled } = node.react(state, {
    type: "done",
    now: 100,
    monotonic: 100,
    random: 1,
  });
  expect(canceled.map(({ type, params }) => [type, params])).toEqual([
    ["cancelTimer", { id: "serviceTime.2" }],
  ]);
});
