import { expect } from "vitest";
import { SECOND } from "#sdk";
import { violatedInvariant } from "../../sim/testing/faulty-run.ts";
import { ALGORITHMS } from "../../protocols/load-balancing/algorithms.ts";
import { balancerOf, queueAt, serversIn } from "../../protocols/load-balancing/selectors.ts";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

const FAULT_DURATION = 6 * SECOND;

testLesson(scenario, {
  lasts: FAULT_DURATION,
  settings: (seed) => ({ algorithm: ALGORITHMS[seed % ALGORITHMS.length]!, weight: "50%" }),
  quietFrom: FAULT_DURATION,
  recovered(run, seed) {
    const busy = () => serversIn(run.world).some((server) => queueAt(server) > 0);
    // A server that ran alone for a while may have a long backlog.
    while (busy() && run.time < FAULT_DURATION + 60 * SECOND)
      expect(violatedInvariant(run, run.time + 4 * SECOND), `seed ${seed}`).toBe(null);
    for (const server of serversIn(run.world)) {
      expect(server.status, `seed ${seed}: ${server.spec.id}`).toBe("up");
      expect(queueAt(server), `seed ${seed}: ${server.spec.id} has an empty queue`).toBe(0);
    }
    expect(
      balancerOf(run.world)!.servers.every(({ up }) => up),
      `seed ${seed}: every server is in rotation`,
    ).toBe(true);
  },
});
