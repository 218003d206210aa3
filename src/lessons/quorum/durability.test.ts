/** Tests that an acknowledged write is on W disks and is applied only once, even with crashes. */
import { expect, test } from "vitest";
import { SECOND, type Tag, type World } from "#sdk";
import { Run } from "../../sim/run.ts";
import type { SetupPreset } from "../../sdk/teaching/preset.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { isNewer, type DynamoDisk } from "../../protocols/dynamo/state.ts";
import { replicasOf } from "../../protocols/dynamo/selectors.ts";
import { scenario } from "./scenario.ts";

function played(seconds: number, ...lines: readonly string[]): Run {
  const text = [`scenario ${scenario.id}`, ...lines].join("\n");
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(seconds * SECOND);
  return run;
}

function answers(run: Run): unknown[] {
  return run
    .events(1, run.trace.last)
    .flatMap(({ type, data }) => (type === "return" ? [data.value ?? data.outcome] : []));
}

/** Counts the disks that hold this write of x or a newer one. Hints count only in a sloppy quorum. */
function disksWith(world: World, { tag, strict }: { tag: Tag; strict: boolean }): number {
  return replicasOf(world).filter(({ disk }) => {
    const { copies = {}, hints = {} } = disk as DynamoDisk;
    const kept = strict ? [] : Object.values(hints).map((hint) => hint["x"]);
    return [copies["x"], ...kept].some(
      (version) => version !== undefined && !isNewer(tag, version.tag),
    );
  }).length;
}

test("a write that its coordinator stores late is on W disks before it is acknowledged", () => {
  const run = played(
    6,
    "seed 7",
    "set asks few",
    "set workload off",
    "at 900ms crash n3",
    "at 1s client c1 write x A",
    "at 1.7s crash n1",
    "at 1.7s crash n2",
    "at 1.8s restart n1",
    "at 1.8s restart n3",
    "at 2s client c2 read x",
  );
  expect(answers(run)).toEqual(["A", "A"]);
  expect(run.world.results[0]).toEqual({ verdict: "holds" });
});

test("a write that's lost to a fast clock is reported as outside the model", () => {
  const { opens } = scenario.presets.find(({ id }) => id === "fast-clock") as SetupPreset;
  const run = played(8, ...opens);
  expect(answers(run)).toEqual(["Oslo", "Lima", "Oslo"]);
  const [overlap, stays] = run.world.results;
  expect(overlap).toEqual({ verdict: "holds" });
  expect(stays).toMatchObject({
    verdict: "unknown",
    expert: expect.stringMatching(/missed Lima.*n2’s clock was set wrong at/),
  });
});

test.each([
  "set asks few",
  "set asks few; set w 1",
  "set asks few; set n 5; set w 3",
  "set asks few; rule strict-quorum off",
  "set w 3; rule strict-quorum off",
])("an acknowledged write is on W disks, whichever replicas respond: %s", (settings) => {
  for (let seed = 1; seed <= 30; seed++) {
    const run = played(
      0.9,
      ...[`seed ${seed}`, "set workload off", ...settings.split("; ")],
      ...["at 900ms crash n3", "at 1s client c1 write x A", "at 1s client c2 write x B"],
    );
    for (let last = run.trace.last; run.time < 3 * SECOND; last = run.trace.last) {
      run.seek(run.time + SECOND / 50);
      for (const event of run.events(last + 1, run.trace.last)) {
        if (event.type !== "return" || event.data.outcome !== "ok") continue;
        const data = event.data.data as { tag: Tag; strict: boolean; need: number };
        expect(disksWith(run.world, data), `seed ${seed}`).toBeGreaterThanOrEqual(data.need);
      }
    }
  }
});

test("a duplicate request that arrives after its coordinator restarts isn't executed again", () => {
  const run = played(
    9,
    "seed 4",
    "set workload off",
    "at 1s client c1 write x A",
    "at 1.001s duplicate m1",
    "at 1.002s delay m2 4s",
    "at 2s crash n1",
    "at 2s crash n2",
    "at 2s crash n3",
    "at 2.1s restart n1",
    "at 2.1s restart n2",
    "at 2.1s restart n3",
    "at 3s client c2 write x B",
    "at 7s client c3 read x",
  );
  expect(answers(run)).toEqual(["A", "B", "B"]);
});
