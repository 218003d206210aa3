import { expect, test } from "vitest";
import { scenario } from "../lessons/cap/scenario.ts";
import { scenario as pbft } from "../lessons/pbft/scenario.ts";
import { scenario as balancing } from "../lessons/load-balancing/scenario.ts";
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
    "the reverse",
    "nothing to r2",
    undefined,
    "Atlantis to c1",
  ]);
});

test.each([
  [5, false],
  [50, true],
])(
  "a lesson with %i servers has every event and message during detailed playback",
  (servers, lags) => {
    const script = `scenario load-balancing\nset load 95%\nset servers ${servers}`;
    const run = new Run(balancing, parseScript(script, scriptSchemaOf(balancing)));
    const [playing, exact] = [0, 1].map(() => new Frames(run, new UndoHistory(run)));
    const shown = new Map<string, unknown>();
    let lagged = false;
    for (let time = 0; time < 2_000_000; time += 16_667) {
      run.seek(time);
      const frame = playing!.make(false, null, { playing: true, detailed: true });
      const { rows, packets, landed, caption } = exact!.make(false, null);
      expect(frame).toMatchObject({ rows, packets, landed, caption });
      for (const node of frame.nodes) shown.set(node.id, node);
      lagged ||= frame.mayLag === true;
    }
    expect(lagged).toBe(lags);
    for (const node of playing!.make(false, null).nodes) shown.set(node.id, node);
    expect([...shown.values()]).toEqual(exact!.make(true, null).nodes);
  },
);
