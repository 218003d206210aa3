import { expect } from "vitest";
import { SECOND } from "#sdk";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";
import { servers } from "../../protocols/zab/state.ts";

testLesson(scenario, {
  lasts: 12 * SECOND,
  quietFrom: 14 * SECOND,
  settings: (seed) => ({ servers: seed % 4 === 0 ? "5" : "3" }),
  recovered(run, seed) {
    const all = servers.all(run.world);
    const stateNames = all.map(({ stateName }) => stateName).toSorted();
    expect(stateNames, `seed ${seed}`).toEqual([
      "broadcast",
      ...all.slice(1).map(() => "following"),
    ]);
    const [state, ...others] = all.map((node) => servers.getContext(node)!.state);
    for (const other of others) expect(other, `seed ${seed}`).toEqual(state);
    // Each change was computed from the one delivered before it, and no number was returned twice.
    expect(state!.value, `seed ${seed}`).toBe(state!.length);
    const numbers = run
      .history()
      .flatMap(({ type, data }) =>
        type === "return" && data.outcome === "ok" && data.operation.f === "increment"
          ? [data.value]
          : [],
      );
    expect(new Set(numbers).size, `seed ${seed}`).toBe(numbers.length);
  },
});
