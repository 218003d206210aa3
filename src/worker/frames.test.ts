import { expect, test } from "vitest";
import { scenario } from "../lessons/cap/scenario.ts";
import { scenario as pbft } from "../lessons/pbft/scenario.ts";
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

test("a liar's view has the labels of its claims, not their IDs", () => {
  const lies = [
    "r0>r1 pre-prepare swapped",
    "r0>r2 pre-prepare swapped",
    "r0>r3 pre-prepare nothing",
    "r1>r2 votes nothing",
    "r3>c1 reply forged",
  ];
  const script = ["scenario pbft", ...lies.map((lie) => `lie ${lie}`)].join("\n");
  const run = new Run(pbft, parseScript(script, scriptSchemaOf(pbft)));
  const nodes = new Frames(run, new UndoHistory(run)).nodesOf(run.world);
  expect(nodes.slice(0, 4).map(({ view }) => view.lie)).toEqual([
    "another order",
    "nothing",
    undefined,
    "Atlantis",
  ]);
});
