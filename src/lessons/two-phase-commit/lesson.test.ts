import { expect } from "vitest";
import { FAULT_DURATION } from "../../sim/testing/faulty-run.ts";
import {
  coordinatorIn,
  participantIn,
  preparedOf,
} from "../../protocols/two-phase-commit/selectors.ts";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

testLesson(scenario, {
  settings: (seed) => ({ termination: seed % 2 === 0 ? "coordinator" : "cooperative" }),
  quietFrom: FAULT_DURATION,
  /** No participant is in doubt, and every transaction took effect everywhere or nowhere. */
  recovered(run, seed) {
    const free = run.world.nodes.flatMap((node) => {
      const participant = participantIn(node);
      if (!participant) return [];
      expect(preparedOf(participant), `seed ${seed}: ${participant.id} is in doubt`).toEqual([]);
      return [participant.free];
    });
    for (const remaining of free)
      expect(remaining, `seed ${seed}: everything or nothing`).toEqual(free[0]);
    const { transactions } = coordinatorIn(run.world.node("tm"))!;
    expect(
      transactions.filter(({ ended }) => !ended),
      `seed ${seed}: all ended`,
    ).toEqual([]);
  },
});
