import { expect, test } from "vitest";
import { designLines } from "../../sandbox/design/text.ts";
import { builtDesign, designIn, scheduleIn, scriptFor } from "./design-scripts.ts";
import { emptyRun, type Run } from "./run.ts";

const START = "scenario sandbox\nseed 1\nadd web users\nadd api service\nwire web api\n";

function runWith(...lines: string[]): Run {
  const interventions = lines.map((text, at) => ({ at, text, type: "edit", event: null }));
  const branch = { id: 1, label: "", name: null, parent: null, from: 0, end: 0, current: true };
  return { ...emptyRun(), start: START, branches: [{ ...branch, interventions }] };
}

test("the built design has the user’s edits, even after the playhead, but no faults or scripted edits", () => {
  const run = runWith("set web.rate 900", "crash api.1", "set api.threads 4");
  expect(designLines(builtDesign(run, ({ at }) => at === 0))).toEqual([
    "add web users",
    "add api service threads=4",
    "wire web api",
  ]);
});

test("a scripted edit stays if the user has built on it", () => {
  const run = runWith("add db sql", "wire api db");
  expect(designLines(builtDesign(run, ({ at }) => at === 0))).toContain("wire api db");
});

test("a schedule loses only the lines about things that the design no longer has", () => {
  const schedule = scheduleIn(
    "at 1s crash api.1; crash api.2 # both\nat 2s set db.work 1s\nat 3s cut web-api.1\nat 4s set web.rate 5",
  );
  expect(scheduleIn(scriptFor(designIn(START), 1, schedule))).toEqual([
    { at: 1_000_000, text: "crash api.1" },
    { at: 3_000_000, text: "cut web-api.1" },
    { at: 4_000_000, text: "set web.rate 5" },
  ]);
});
