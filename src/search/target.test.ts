import { expect, test } from "vitest";
import { emptyScript } from "../sim/intervention.ts";
import { HOLDS, type Monitor } from "../sim/monitor.ts";
import type { Scenario } from "../sim/scenario.ts";
import { startingSettings } from "../sim/settings.ts";
import type { TraceEventOf } from "../sim/trace.ts";
import { SearchTarget } from "./target.ts";

test("a violation that the monitor blames on a fault isn’t a counterexample", () => {
  const monitor: Monitor<null> = {
    id: "live",
    title: "",
    eli5: "",
    source: "",
    start: () => null,
    observe: () => null,
    check: () => HOLDS,
  };
  const scenario = {
    id: "test",
    parameters: [],
    rules: [],
    monitors: [monitor],
  } as unknown as Scenario;
  const target = new SearchTarget(scenario, emptyScript("test", 1), null);
  const counts = (guaranteed: boolean) => {
    const data = { monitor: "live", result: { verdict: "violated", guaranteed }, guaranteed };
    return target.counts({ data } as TraceEventOf<"verdict">, startingSettings(scenario));
  };
  expect([counts(true), counts(false)]).toEqual([true, false]);
});
