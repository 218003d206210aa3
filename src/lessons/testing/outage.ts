/** Takes a lesson's system down, and tests that none of its metrics keeps describing a healthy one. */
import { expect, test } from "vitest";
import { SECOND, type LessonScenario, type MetricValue } from "#sdk";
import { readFigures, readMetricValues, readPlots } from "../../sdk/view/read-metrics.ts";
import { play } from "./play.ts";

/** The outage begins after this many simulated seconds, and the metrics are read `LASTS` seconds later. */
const BEGINS = 20;
const LASTS = 70;

/** A value with such a label measures performance, so it has to declare its `kind`. */
const PERFORMANCE =
  /\b(a second|per second|throughput|goodput|latency|median|p\d\d|capacity|availab|answered|succe|hit rat)|\/s\b/i;

/** The kinds of nodes that send requests. A web server that only generates load is a client of the system, too. */
const REQUESTERS = new Set(["client", "web"]);

export function testOutages(scenario: LessonScenario): void {
  const ids = (isClient: boolean) =>
    scenario.nodes.filter(({ kind }) => REQUESTERS.has(kind) === isClient).map(({ id }) => id);
  const [clients, servers] = [ids(true), ids(false)];
  const outages = {
    "every server crashes": servers.map((id) => `crash ${id}`),
    ...(clients.length > 0 && {
      "the clients are cut off": [`partition ${clients.join(" ")} | ${servers.join(" ")}`],
    }),
  };

  test.each(Object.entries(outages))("no metric looks healthy after %s", (name, lines) => {
    const script = [
      ...(scenario.lab?.start ?? []).map((line) => `at 1s ${line}`),
      ...lines.map((line) => `at ${BEGINS + 0.001}s ${line}`),
    ];
    const run = play(scenario, script.join("; "), BEGINS);
    const healthy = readMetricValues(scenario, run.world);
    run.seek((BEGINS + LASTS - 10) * SECOND);
    const earlier = readMetricValues(scenario, run.world);
    const earlierDrawings = drawingsOf(scenario, run.world);
    run.seek((BEGINS + LASTS) * SECOND);

    const isTotal = name === "every server crashes";
    const misleading = readMetricValues(scenario, run.world).filter((now) => {
      const before = (values: readonly MetricValue[]) => values.find(({ id }) => id === now.id);
      if (now.value === null || now.stale) return false;
      if (now.kind !== undefined) return !showsOutage(now, before(healthy)?.value ?? null);
      // Any other value has to be stale, unless it's still counting something, such as timeouts.
      return isTotal && before(earlier)?.value === now.value;
    });
    expect(misleading, "These values need a window, a kind, or measuredAt").toEqual([]);

    const frozen = [...drawingsOf(scenario, run.world)].filter(
      ([id, drawing]) => isTotal && earlierDrawings.get(id) === drawing,
    );
    expect(
      frozen.map(([id]) => id),
      "These tables and plots need measuredAt or current",
    ).toEqual([]);
  });

  test("every performance metric declares its kind", () => {
    const { world } = play(scenario, "seed 1", 10);
    const undeclared = readMetricValues(scenario, world).filter(
      ({ label, kind }) => kind === undefined && PERFORMANCE.test(label),
    );
    expect(undeclared.map(({ label }) => label)).toEqual([]);
  });
}

function showsOutage({ kind, value, tone }: MetricValue, healthy: number | null): boolean {
  if (kind === "current" || kind === "computed") return true;
  if (tone === "good") return false;
  return kind === "latency" ? healthy !== null && value! > healthy : value === 0;
}

/** Returns the JSON of each table and plot that shows measurements and isn't marked as stale, by ID. */
function drawingsOf(
  scenario: LessonScenario,
  world: Parameters<typeof readPlots>[1],
): ReadonlyMap<string, string> {
  const current = scenario.metrics.flatMap((metric, i) =>
    metric.current
      ? [metric.id, ...(metric.plots?.(world.metrics[i], world) ?? []).map(({ id }) => id)]
      : [],
  );
  const tables = Object.entries(readFigures(scenario, world)).flatMap(([id, figure]) =>
    figure?.type === "table" && !figure.stale ? [{ id, ...figure }] : [],
  );
  const plots = readPlots(scenario, world).filter(
    ({ stale, series }) =>
      !stale && series.some(({ kind, points }) => kind === "measured" && points.length > 0),
  );
  return new Map(
    [...tables, ...plots]
      .filter(({ id }) => !current.includes(id))
      .map((drawing) => [drawing.id, JSON.stringify(drawing)]),
  );
}
