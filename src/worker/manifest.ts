import { isLargeCluster } from "../sim/large-cluster.ts";
import { topicInfos } from "../sim/byzantine.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import type { SandboxScenario } from "../sandbox/scenario.ts";
import { EDIT_VERBS } from "../sim/edit.ts";
import type { Scenario } from "../sim/scenario.ts";
import { scriptSchemaOf } from "../sim/script-schema.ts";
import { parseActions, ScriptError, USAGE } from "../sim/script.ts";
import { searchRecords } from "../sdk/teaching/search-record.ts";
import type { NodeRenderer, StyledChart } from "../sdk/view/view.ts";
import { withDefaultLabels } from "../sdk/view/violation-labels.ts";
import type { Chart, Manifest } from "./messages/manifest.ts";
import { nameKey } from "./name-key.ts";

/** Builds the manifest, which holds the static facts that the page needs when it opens a scenario. */
export function manifestOf(scenario: LessonScenario): Manifest {
  const charts: Record<string, StyledChart> = {};
  for (const node of scenario.nodes) {
    const chart = node.kind in charts ? undefined : node.behavior.chart?.();
    if (chart) charts[node.kind] = toned(chart, scenario.renderers[node.kind]);
  }
  return {
    scenario: scenario.id,
    version: scenario.version,
    nodes: scenario.nodes.map(({ id, kind }) => ({
      id,
      kind,
      place: scenario.layout[id] ?? { x: 0.5, y: 0.5 },
      portrait: scenario.portrait?.[id],
      ...(scenario.cities?.[id] && { city: scenario.cities[id] }),
      emblem: scenario.emblems?.[id] ?? scenario.emblems?.[kind],
      body: scenario.renderers[kind]?.body,
      room: scenario.renderers[kind]?.room,
    })),
    ...(scenario.names && { names: scenario.names }),
    ...(scenario.childNames && { childNames: scenario.childNames }),
    ...(scenario.childFaces && { childFaces: scenario.childFaces }),
    violations: withDefaultLabels(scenario.violations),
    links: isLargeCluster(scenario.nodes) ? "all" : linksOf(scenario),
    ...(scenario.isSpareLink && { spareLinks: spareLinksOf(scenario) }),
    parameters: scenario.parameters,
    rules: scenario.rules,
    operations: scenario.operations,
    keys: scenario.keys,
    verbs: ["at", ...Object.keys(USAGE), ...(scenario.edit ? EDIT_VERBS : [])],
    timers: scenario.timers,
    ...(scenario.receivers && { receivers: scenario.receivers }),
    ...(scenario.faults.stall && { stalls: true }),
    byzantineBehaviors: (scenario.byzantineBehaviors ?? []).map(({ id, label, help, kinds }) => ({
      id,
      label,
      help,
      kinds,
    })),
    ...(scenario.topics && { topics: topicInfos(scenario) }),
    chances: Object.entries(scenario.renderers).flatMap(([kind, { randomTimers = {} }]) =>
      Object.entries(randomTimers).map(([timer, action]) => ({ kind, timer, action })),
    ),
    ...(scenario.board && { board: scenario.board }),
    ...(scenario.hashRing !== undefined && { hashRing: scenario.hashRing }),
    legend: scenario.legend,
    presets: scenario.presets.map((preset) => ({
      id: preset.id,
      label: preset.label,
      help: preset.help,
      ...(preset.key === undefined ? {} : { key: preset.key }),
      ...("opens" in preset ? { opens: preset.opens } : {}),
    })),
    ...(scenario.lab && { lab: scenario.lab, requestWords: requestWordsOf(scenario) }),
    invariants: scenario.monitors.map(({ id, title, eli5, source }) => ({
      id,
      title,
      eli5,
      source,
    })),
    charts,
    plots: scenario.metrics.some((metric) => metric.plots !== undefined),
    ...(scenario.dashboard && { dashboard: scenario.dashboard }),
    pace: scenario.pace,
    records: searchRecords(scenario),
    ...(scenario.recorded && { recording: scenario.recorded.facts }),
    ...("design" in scenario && { design: (scenario as SandboxScenario).design }),
  };
}

/** Lists the one-way links that carry messages. */
export function linksOf(scenario: Scenario): Manifest["links"] & object {
  const { nodes } = scenario;
  return nodes.flatMap((a) =>
    nodes
      .filter(
        (b) => a !== b && scenario.usesLink?.(a, b) !== false && scenario.links(a, b) !== null,
      )
      .map((b) => ({ from: a.id, to: b.id })),
  );
}

function spareLinksOf(scenario: LessonScenario): string[] {
  const ids = scenario.nodes.map(({ id }) => id);
  return ids.flatMap((a, i) =>
    ids.slice(i + 1).flatMap((b) => (scenario.isSpareLink!(a, b) ? `${a}-${b}` : [])),
  );
}

function toned(chart: Chart, renderer: NodeRenderer | undefined): StyledChart {
  const states = chart.states.map((state) => {
    const tone = renderer?.tone?.(state.id);
    return tone === undefined ? state : { ...state, tone };
  });
  return { ...chart, states };
}

function requestWordsOf(scenario: LessonScenario): Record<string, string> {
  const words: Record<string, string> = {};
  const renderer = scenario.renderers["client"];
  const client = scenario.nodes.find(({ kind }) => kind === "client");
  if (!client || !renderer?.request) return words;
  const schema = scriptSchemaOf(scenario);
  for (const request of Object.values(scenario.lab?.requests ?? {}).flat())
    try {
      const { what } = parseActions(`client ${client.id} ${request}`, schema, 0)[0]!;
      if (what.type === "client")
        words[request] = nameKey(
          renderer.request(what.operation) ?? request,
          what.operation,
          scenario,
        );
    } catch (error) {
      // A variant of the scenario may not accept every request in the guide.
      if (!(error instanceof ScriptError)) throw error;
    }
  return words;
}
