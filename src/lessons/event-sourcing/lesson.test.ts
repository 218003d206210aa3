import { expect } from "vitest";
import { SECOND } from "#sdk";
import { testLesson } from "../testing/lesson.ts";
import { balanceOf } from "../../protocols/event-sourcing/account.ts";
import { scenario } from "./scenario.ts";
import { logOf } from "../../protocols/event-sourcing/selectors.ts";

const FAULT_DURATION = 15 * SECOND;

testLesson(scenario, {
  lasts: FAULT_DURATION,
  quietFrom: FAULT_DURATION,
  settings: (seed) => ({
    snapshots: seed % 3 === 0 ? "0" : "5",
    traffic: seed % 5 === 0 ? "steady" : "mixed",
  }),
  /** The projection has caught up, no command has become two events, and the account was never overdrawn. */
  recovered({ world }, seed) {
    const log = logOf(world);
    const whole = { version: log.length, balance: balanceOf(log) };
    expect(world.node("view").disk, `seed ${seed}`).toMatchObject(whole);
    expect(new Set(log.map(({ client, op }) => `${client} ${op}`)).size).toBe(log.length);
    expect(log.filter(({ version }) => balanceOf(log.slice(0, version)) < 0)).toEqual([]);
  },
});
