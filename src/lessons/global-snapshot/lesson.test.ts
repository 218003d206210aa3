import { expect } from "vitest";
import { nodeSelectors, SECOND } from "#sdk";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";
import { BANK, CAPITAL, isOpen, lastOf, type Bank } from "../../protocols/global-snapshot/state.ts";

const { all, getContext } = nodeSelectors<Bank>(BANK);

testLesson(scenario, {
  lasts: 12 * SECOND,
  quietFrom: 12 * SECOND,
  settings: (seed) => ({
    banks: ["3", "2", "3", "5", "2"][seed % 5]!,
    workload: ["1", "0.2", "2", "4"][seed % 4]!,
  }),
  // A second initiator starts a snapshot at a different moment for each seed.
  interventions: (seed) => [
    { at: 2 * SECOND + seed * 10_000, what: { type: "fire", node: "q", timer: "nextSnapshot" } },
  ],
  recovered({ world }, seed) {
    const banks = all(world).map((node) => getContext(node)!);
    expect(
      {
        money: banks.reduce((sum, { balance }) => sum + balance, 0),
        unfinished: banks.flatMap(({ parts }) => parts.filter(isOpen)),
        lasts: new Set(banks.map(lastOf)).size,
      },
      `seed ${seed}`,
    ).toEqual({ money: CAPITAL * banks.length, unfinished: [], lasts: 1 });
  },
});
