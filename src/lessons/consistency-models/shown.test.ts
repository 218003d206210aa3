/** Tests that the status lines and message labels match the run. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { scenario } from "./scenario.ts";

test("a replica stops showing a request after its client gives up", () => {
  const text = [
    `scenario ${scenario.id}`,
    ...["seed 1", "set workload off", "at 1s partition n1 n2 c1 c2 | n3 c3"],
    ...["at 1.1s client c3 read x", "at 4s heal"],
  ].join("\n");
  const script = parseScript(text, scriptSchemaOf(scenario));
  const caption = (seconds: number, id: string) => {
    const run = new Run(scenario, script);
    run.seek(seconds * SECOND);
    const { state, spec } = run.world.node(id);
    return scenario.renderers[spec.kind]!.view(state, spec).caption;
  };
  expect(caption(3, "n3")).toBe("request waiting");
  expect(caption(3, "c3")).toBe("Checking day…");
  expect(caption(7.9, "n3")).toBe(undefined);
});

test("a wiped disk doesn't count as a violation", () => {
  const text = `scenario ${scenario.id}
    seed 8374
    at 8s crash n1
    at 9s restart n1 wiped`;
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(10 * SECOND);
  expect(run.world.results.map(({ verdict }) => verdict)).not.toContain("violated");
  expect(run.world.results[0]!.expert).toContain("n1’s disk was wiped");
});

test("a read of an unwritten key shows “nothing”", () => {
  const text = `scenario ${scenario.id}\nseed 1\nset workload off\nat 1s client c3 read y`;
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(3 * SECOND);
  const renderer = scenario.renderers["client"]!;
  const answers = run
    .events(1, run.trace.last)
    .flatMap((event) =>
      event.type === "deliver" && event.node === "c3"
        ? [renderer.message(event.data.message).label]
        : [],
    );
  expect(answers).toEqual(["nothing"]);
  const { state, spec } = run.world.node("c3");
  expect(renderer.view(state, spec).caption).toBe("read y = nothing");
});
