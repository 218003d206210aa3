import { expect } from "vitest";
import { SECOND, streamOf } from "#sdk";
import type { TimedIntervention } from "../../sim/intervention.ts";
import { unconfirmed, type ReplicaContext } from "../../protocols/hybrid-logical-clocks/state.ts";
import { contextOrDisk, replicasOf } from "../../protocols/hybrid-logical-clocks/selectors.ts";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";
import { HOMES } from "./presets.ts";

const FAULT_DURATION = 8 * SECOND;

testLesson(scenario, {
  lasts: FAULT_DURATION,
  quietFrom: FAULT_DURATION,
  settings: (seed) => ({ clients: seed % 2 === 0 ? "roam" : "home" }),
  // Each replica's clock is off by up to three seconds, and it jumps again partway through the run.
  interventions: (seed) =>
    Object.values(HOMES).flatMap((node) =>
      [0, 4 * SECOND].map((at): TimedIntervention => {
        const random = streamOf(seed, `clock of ${node} at ${at}`) >>> 0;
        return { at, what: { type: "clock", node, offset: (random % (6 * SECOND)) - 3 * SECOND } };
      }),
    ),
  recovered(run, seed) {
    const copies = replicasOf(run.world).map((node) => {
      const known = contextOrDisk(node) as ReplicaContext;
      expect(unconfirmed(known), `seed ${seed}: ${node.spec.id} still waits`).toEqual([]);
      return JSON.stringify(known.registers);
    });
    expect(new Set(copies).size, `seed ${seed}: ${copies.join(" | ")}`).toBe(1);
  },
});
