import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { testLesson } from "../testing/lesson.ts";
import { play } from "../testing/play.ts";
import { leaders } from "../../protocols/multi-leader/invariants.ts";
import { scenario } from "./scenario.ts";

testLesson(scenario, {
  lasts: 15 * SECOND,
  quietFrom: 15 * SECOND,
  settings: (seed) => ({
    resolution: ["siblings", "merge", "lww"][seed % 3]!,
    routing: seed % 5 === 0 ? "home" : "nearest",
    leaders: seed % 7 === 0 ? "2" : "3",
    load: seed % 8 === 0 ? "on" : "off",
    told: seed % 4 === 1 ? "in-turn" : "at-once",
  }),
  recovered({ world }, seed) {
    const copies = leaders.all(world).map((node) => leaders.getContext(node)!.table[0]);
    for (const copy of copies) expect(copy, `seed ${seed}`).toEqual(copies[0]);
  },
});

test("a row isn't emptied when a wiped leader reuses a write number", () => {
  const script = [
    "seed 1; set workload off; cut n1-n3",
    "at 100ms client c1 write x Oslo; at 1s client c2 write x Rome",
    "at 2s crash n1; at 2.1s restart n1 wiped; at 2.2s heal; at 5s client c1 write x Paris",
  ];
  const { world } = play(scenario, script.join("; "), 6);
  expect(leaders.getContext(world.node("n3"))!.table[0]).toMatchObject({ x: [{ value: "Rome" }] });
});
