import { expect } from "vitest";
import { FAULT_DURATION } from "../../sim/testing/faulty-run.ts";
import { nameOf } from "../../protocols/lamport-clocks/clock.ts";
import { contextOrDisk } from "../../protocols/lamport-clocks/selectors.ts";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

testLesson(scenario, {
  settings: (seed) => ({ workload: seed % 2 === 0 ? "busy" : "on" }),
  quietFrom: FAULT_DURATION,
  recovered(run, seed) {
    const lists = run.world.nodes.map((node) => {
      const { applied, log, queue, outbox } = contextOrDisk(node);
      expect([queue, outbox], `seed ${seed}: ${node.spec.id} still waits`).toEqual([[], []]);
      return `${applied}: ${log?.map(nameOf).join(" ")}`;
    });
    expect(new Set(lists).size, `seed ${seed}: ${lists.join(" | ")}`).toBe(1);
  },
});
