import { expect, test } from "vitest";
import { scenario } from "../lessons/cap/scenario.ts";
import { Run } from "../sim/run.ts";
import { parseScript } from "../sim/script.ts";
import { scriptSchemaOf } from "../sim/script-schema.ts";
import { UndoHistory } from "../sim/undo-history.ts";
import { Frames } from "./frames.ts";

test("a client is sent again when its request becomes overdue, although only time has passed", () => {
  const script = "scenario cap\nset workload off\nat 0.5s pause n1\nat 1s client c1 read x";
  const run = new Run(scenario, parseScript(script, scriptSchemaOf(scenario)));
  const frames = new Frames(run, new UndoHistory(run));
  const clientAt = (time: number) => {
    run.seek(time);
    return frames.make(false, null).nodes.find(({ id }) => id === "c1");
  };
  expect(clientAt(1_900_000)).not.toHaveProperty("overdue");
  expect(clientAt(1_950_000)).toBeUndefined();
  expect(clientAt(2_100_000)).toMatchObject({ overdue: 1 });
});
