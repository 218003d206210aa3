import { expect } from "vitest";
import { SECOND, type World } from "#sdk";
import { heightOf } from "../../protocols/nakamoto/chain.ts";
import { deepestFork } from "../../protocols/nakamoto/testing/forks.ts";
import { honestChains } from "../../protocols/nakamoto/selectors.ts";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

const FAULT_DURATION = 9 * SECOND;

const lowest = (world: World) =>
  Math.min(...honestChains(world).map(({ chain }) => heightOf(chain)));

testLesson(scenario, {
  lasts: FAULT_DURATION,
  recovered(run, seed) {
    expect(honestChains(run.world), `seed ${seed}: all up`).toHaveLength(6);
    expect(deepestFork(run.world), `seed ${seed}: one chain`).toBeLessThanOrEqual(4);
    const height = lowest(run.world);
    run.seek(FAULT_DURATION);
    expect(height, `seed ${seed}: the chain grows`).toBeGreaterThan(lowest(run.world));
  },
});
