/** Checks the claims that example designs make about their runs. */
import { MILLISECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import type { Claim } from "../content/examples/example.ts";
import type { Status } from "../measure/status.ts";
import { tallyOf } from "../measure/tally.ts";
import { scenario } from "../scenario.ts";
import { playTo } from "./play.ts";

type Value = number | string | null | undefined;

const COMPARISONS: Readonly<Record<string, (actual: number, claimed: number) => boolean>> = {
  "<": (actual, claimed) => actual < claimed,
  ">": (actual, claimed) => actual > claimed,
  "=": (actual, claimed) => actual === claimed,
  "~": (actual, claimed) => Math.abs(actual - claimed) <= 0.2 * claimed,
};

/** Plays a script and returns the claims that are false, each with the actual value. */
export function falseClaims(script: string, claims: readonly Claim[]): string[] {
  const run = new Run(scenario, parseScript(script, scriptSchemaOf(scenario)));
  return claims
    .toSorted((a, b) => Number.parseFloat(a) - Number.parseFloat(b))
    .flatMap((claim) => {
      const [time = "", figure = "", comparison = "", claimed = ""] = claim.split(" ");
      const actual = figuresOf(playTo(run, Number.parseFloat(time)), run).get(figure);
      const holds =
        typeof actual === "number"
          ? COMPARISONS[comparison]!(actual, Number(claimed))
          : comparison === "=" && actual === claimed;
      return holds ? [] : `${claim}, but it's ${actual}`;
    });
}

/** Lists the figures that a claim can name. Counts cover the whole run, and the rest cover the last two seconds. Times are in ms. */
function figuresOf(status: Status, { world }: Pick<Run, "world">): ReadonlyMap<string, Value> {
  const { recent, total, anomalies } = status;
  const { answers } = tallyOf(world);
  const rateTo = (id: string) =>
    recent.flows.reduce((sum, { to, rate }) => sum + (to === id ? rate : 0), 0);
  return new Map<string, Value>([
    ["goodput", recent.goodput],
    ["error-rate", recent.errorRate],
    ["latency-mean", recent.mean],
    ["latency-p50", recent.p50],
    ["latency-p99", recent.p99],
    ["cost", status.cost],
    ["bottleneck", status.bottleneck ?? "none"],
    ["reason", recent.failures[0]?.reason],
    ["failed", total.failed],
    ["sold", answers.sold],
    ["staleness", answers.maxStaleness / MILLISECOND],
    ["own-writes-missed", answers.ownWritesMissed],
    ["out-of-order", status.messages?.outOfOrder],
    ...Object.entries(anomalies).map(([id, { count }]) => [id, count] as const),
    ...world.nodes.map(({ spec }) => [`${spec.id}.rate`, rateTo(spec.id)] as const),
    ...Object.entries(recent.components).flatMap(([name, figures]): [string, Value][] => [
      [`${name}.rate`, figures.rate],
      [`${name}.error-rate`, figures.errorRate],
      [`${name}.utilization`, figures.utilization],
      [`${name}.waiting`, figures.waiting],
      [`${name}.hit-rate`, figures.hitRate],
      [`${name}.nodes`, figures.nodes],
    ]),
  ]);
}
