/** Compares what a limit of 100 per minute allows with the formulas. A request arrives every 4 ms, starting at 59.5 s. */
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { scenario } from "./scenario.ts";

function played(lines: string, seconds: number) {
  const text = `scenario api-gateway\nset workload off\nlatency all 100ms\n${lines}`;
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(seconds * SECOND);
  return { worst: run.world.metrics[0], verdict: run.world.results[1]!.verdict };
}

test.each([
  { limiter: "window", until: 61, second: 200, minute: 200 },
  { limiter: "bucket", until: 121, second: 101, minute: 200 },
  { limiter: "log", until: 121, second: 100, minute: 100 },
])(
  "$limiter: $second in the worst second, $minute in the worst 60 s",
  ({ limiter, until, ...worst }) => {
    const lines = `set limiter ${limiter}\nset limit 100\nset bot 0\nat 59.396s set bot 250`;
    expect(played(lines, until)).toMatchObject({ worst, verdict: "holds" });
  },
);

test.each([
  { limiter: "window", minute: 9, verdict: "unknown" },
  { limiter: "bucket", minute: 3, verdict: "holds" },
  { limiter: "log", minute: 3, verdict: "holds" },
])(
  "$limiter: $minute pass a limit of 3 if the clock jumps forward and back",
  ({ limiter, minute, verdict }) => {
    const lines = `set limiter ${limiter}\nset limit 3\nat 3s clock g1 +60s\nat 6s clock g1 +0s`;
    expect(played(lines, 9)).toMatchObject({ worst: { minute }, verdict });
  },
);
