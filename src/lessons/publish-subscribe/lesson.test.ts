import { expect } from "vitest";
import { SECOND } from "#sdk";
import { testLesson } from "../testing/lesson.ts";
import { lagIn } from "../../protocols/publish-subscribe/metrics.ts";
import { scenario } from "./scenario.ts";

// Each run continues only until its group has caught up.
const brief = { ...scenario, recovery: 3 * SECOND };

testLesson(brief, {
  lasts: 8 * SECOND,
  quietFrom: 7 * SECOND,
  settings: (seed) => ({
    rebalancing: ["eager", "cooperative"][seed % 2]!,
    batch: ["1", "2", "5"][seed % 3]!,
    session: ["10s", "45s"][seed % 7] ?? "3s",
    setup: seed % 11 === 0 ? "5s" : "0s",
    consumers: seed % 47 === 0 ? "10" : (["1", "3"][seed % 5] ?? "2"),
    partitions: ["1", "2", "3", "10"][(seed >> 1) % 4]!,
    others: ["screen", "both"][seed % 13] ?? "none",
  }),
  recovered(run, seed) {
    while (lagIn(run.world) > 0 && run.time < 60 * SECOND) run.seek(run.time + SECOND);
    expect(lagIn(run.world), `seed ${seed}`).toBe(0);
  },
});
