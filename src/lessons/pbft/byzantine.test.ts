/** Tests that one Byzantine replica can't violate safety or stop progress, whatever it sends. */
import { expect, test } from "vitest";
import { drawAt, pick } from "#sdk";
import type { Run } from "../../sim/run.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const verdicts = ({ world }: Run) => world.results.map(({ verdict }) => verdict);
const ALL_HOLD = scenario.monitors.map(() => "holds");
const TWO_WRITES = "at 1s client c1 write x Oslo; at 1s client c2 write x Rome";

test("with a random lie for each topic and receiver, every invariant holds and every client is served", () => {
  for (let seed = 1; seed <= 24; seed++) {
    const liar = `r${seed % 3}`;
    const lies = scriptSchemaOf(scenario)
      .topics.flatMap(({ id, to, claims }) =>
        to
          .filter((receiver) => receiver !== liar)
          .map((receiver) => ({ id, each: receiver, claims })),
      )
      .map(
        ({ id, each, claims }, i) =>
          `lie ${liar}>${each} ${id} ${pick(drawAt(seed, i, 1), claims).id}`,
      );
    // The pause forces a view change even if the Byzantine replica is a backup.
    const faults = "at 2s pause r0; at 5s resume r0; at 8s set workload off";
    const run = play(scenario, `seed ${seed}; ${lies.join("; ")}; ${faults}`, 20);
    expect(verdicts(run), `seed ${seed}`).toEqual(ALL_HOLD);
    expect(
      run.world.nodes.flatMap(({ calls }) => calls),
      `seed ${seed}`,
    ).toEqual([]);
  }
});

test("a backup refuses a new view that does not follow from its view changes", () => {
  const lies = ["r2", "r3"].map((to) => `lie r1>${to} view-change forged`).join("; ");
  const timeouts = "at 1.35s fire r2 viewTimeout; at 1.35s fire r3 viewTimeout";
  const run = play(
    scenario,
    `set workload off; latency all 100ms; ${lies}; ${TWO_WRITES}; ${timeouts}`,
    1.6,
  );
  const rejections = run
    .events(1, run.trace.last)
    .flatMap((event) =>
      event.type === "log" && event.data.data?.["what"] === "new-view" ? event.node : [],
    );
  expect(rejections).toEqual(["r2", "r3"]);
});

test("without the prepare quorum, a view change takes the wrong certificate", () => {
  const start =
    "set workload off; rule prepare-quorum off; latency all 100ms; lie r0>r1 pre-prepare swapped";
  const lines = `${start}; ${TWO_WRITES}; at 1.5s crash r0; at 1.6s client c1 read x`;
  expect(verdicts(play(scenario, lines, 2.5))[0]).toBe("holds");
  expect(verdicts(play(scenario, lines, 3.5))[0]).toBe("violated");
});

test("a second Byzantine replica voids the guarantee, unless there are seven replicas", () => {
  const lines =
    "set workload off; latency all 100ms; lie r0>c1 reply forged; lie r1>c1 reply forged; crash r2; at 1s client c1 read x";
  const four = play(scenario, lines, 2).world.results.at(-2)!;
  expect(four.verdict).toBe("unknown");
  expect(four.expert).toContain("r1 also became Byzantine");
  // Two liars and a crash are three faults, so only progress isn't guaranteed.
  expect(verdicts(play(scenario, `set replicas 7; ${lines}`, 2))).toEqual(
    ALL_HOLD.with(-1, "not-checked"),
  );
});
