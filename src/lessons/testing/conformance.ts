/** Conformance tests that every lesson must pass. */
import { existsSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { MILLISECOND, SECOND, type Choices, type LessonScenario, type TraceEvent } from "#sdk";
import { IS_SLOW_TIER, testSize } from "../../../tools/vite/test-tiers.ts";
import { lessons } from "../catalog/lessons.ts";
import { isLargeCluster } from "../../sim/large-cluster.ts";
import { emptyScript } from "../../sim/intervention.ts";
import { randomFaults } from "../../sim/random-faults.ts";
import { Run } from "../../sim/run.ts";
import { formatScript, formatStep } from "../../sim/script-text.ts";
import { parseActions, parseScript } from "../../sim/script.ts";
import { startingSettings } from "../../sim/settings.ts";
import { stateHash } from "../../sim/testing/state-hash.ts";
import { choicesAt, scenarioAt } from "../../sim/variant.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import type { MachineBehavior } from "../../sdk/protocol/machine.ts";
import { checkedByXState } from "../../sim/statechart/testing/oracle.ts";
import { nameCollisions } from "../../sim/typed-names.ts";

/** The keyboard shortcuts that the app reserves. */
const PAGE_KEYS = ["C", "X", "P", "H", "G", "E", "F", "B"];

/**
 * Matches text that contains a year, a version number, or a proper name. A name is recognized by a capital letter that
 * doesn't start a sentence; `etcd` and `nginx` are special cases.
 */
const NAME_OR_YEAR = /\d{4}|\d\.\d|[^.?!] [“(]?[A-Z]|\w[A-Z]|[A-Z]\w+’s|\b(etcd|nginx)\b/;

/** How many steps of each run are checked by comparing the compiled statecharts with XState's interpreter. */
const ORACLE_STEPS = Number(process.env["NETSPLIT_ORACLE_STEPS"] ?? testSize(100, 250));

/** Registers a test that has only one size, so the slow tier doesn't repeat it. */
function testOnce(name: string, body: () => void): void {
  // oxlint-disable-next-line vitest/no-conditional-tests, vitest/valid-title, vitest/expect-expect
  if (!IS_SLOW_TIER) test(name, body);
}

/** Returns the reason why the scenario rejects these parameter values, or null if they are valid. */
function settingsError(scenario: LessonScenario, parameters: Choices): string | null {
  return scenario.validateSettings?.(startingSettings(scenario, { parameters })) ?? null;
}

/**
 * Returns the parameter settings to test. The first uses all the defaults, and each of the others changes one
 * parameter. Invalid settings are left out.
 */
function settingsOf(scenario: LessonScenario): Choices[] {
  const single = scenario.parameters.flatMap(({ id, values }) =>
    values.slice(1).map(({ value }) => ({ [id]: value })),
  );
  return [{}, ...single.filter((parameters) => settingsError(scenario, parameters) === null)];
}

/**
 * Plays runs with random faults and returns them. The fast test suite plays one run. The slow suite plays at least one
 * for each parameter setting.
 */
function faulty(scenario: LessonScenario, seconds: number): Run<LessonScenario>[] {
  const settings = testSize([{}], settingsOf(scenario));
  return settings.flatMap((parameters, i) => {
    const largeCluster = isLargeCluster(scenarioAt(scenario, parameters).nodes);
    const costly = scenario.parameters.some(({ id, values }) =>
      values.some((value) => value.costly && value.value === parameters[id]),
    );
    const until = (largeCluster || costly ? 3 : seconds) * SECOND;
    return (i === 0 ? testSize([1], [1, 2, 3]) : [1]).map((seed) => {
      const run = new Run(scenario, {
        ...emptyScript(scenario.id, seed + i),
        parameters,
        steps: randomFaults(scenarioAt(scenario, parameters, seed + i), seed + i, until),
      });
      run.seek(until);
      return run;
    });
  });
}

/**
 * Registers tests that every lesson must pass. They check that it provides everything that the UI, scripts, and readers
 * need.
 */
export function testConformance(scenario: LessonScenario): void {
  const folder = scenario.id;
  const schema = scriptSchemaOf(scenario);
  const variants = [
    ...new Set(settingsOf(scenario).map((parameters) => scenarioAt(scenario, parameters))),
  ];
  let runs: Run<LessonScenario>[] | null = null;
  const events = (): [TraceEvent, LessonScenario][] =>
    (runs ??= faulty(scenario, 30)).flatMap((run) =>
      run
        .events(1, run.trace.last)
        .map((event): [TraceEvent, LessonScenario] => [event, run.scenario]),
    );
  // Test files share a process, so these runs would otherwise stay in memory until the whole suite ends.
  afterAll(() => void (runs = null));

  test("no display name can be mistaken for another node's name or ID", () => {
    for (const variant of variants) {
      const ids = variant.nodes.map(({ id }) => id);
      expect(nameCollisions(ids, variant)).toEqual([]);
    }
  });

  test("every emblem has a picture and a node to wear it", () => {
    const wearers = variants.flatMap(({ nodes }) => nodes.flatMap(({ id, kind }) => [id, kind]));
    for (const [wearer, name] of Object.entries(scenario.emblems ?? {})) {
      expect(wearers).toContain(wearer);
      expect(existsSync(`public/emblems/${name}.svg`), name).toBe(true);
    }
    for (const [key, name] of Object.entries(scenario.childNames ?? {}))
      if (key.startsWith("emblem "))
        expect(existsSync(`public/emblems/${name}.svg`), key).toBe(true);
  });

  test("the metadata, folder, and scenario have the same ID, and all prerequisites exist", () => {
    const meta = lessons.find((lesson) => lesson.id === folder);
    expect(scenario.id).toBe(folder);
    expect(meta, "meta.ts").toBeDefined();
    for (const text of [meta!.title, meta!.chapter, meta!.summary]) expect(text).not.toBe("");
    for (const prerequisite of meta!.prerequisites)
      expect(lessons.map((lesson) => lesson.id)).toContain(prerequisite);
  });

  test("every node has a position on the canvas, a renderer, and a statechart", () => {
    for (const { layout, nodes, renderers } of variants) {
      const ids = nodes.map((node) => node.id);
      expect(Object.keys(layout).toSorted()).toEqual(ids.toSorted());
      for (const [id, { x, y }] of Object.entries(layout)) {
        for (const share of [x, y]) expect(share >= 0.04 && share <= 0.96, id).toBe(true);
      }
      for (const { id, kind, behavior } of nodes) {
        expect(renderers[kind], kind).toBeDefined();
        expect(behavior.chart?.(), `${id} has a statechart`).toBeDefined();
      }
    }
  });

  test("variants exist only for atStart parameters or seeds, and the default variant matches the scenario", () => {
    const chosen = Object.keys(choicesAt(scenario, {}));
    const usesSeed = scenario.variantUsesSeed === true;
    expect(scenario.variant !== undefined).toBe(usesSeed || chosen.length > 0);
    const opens = scenarioAt(scenario, {});
    expect(opens.nodes.map(({ id, kind, disk }) => ({ id, kind, disk }))).toEqual(
      scenario.nodes.map(({ id, kind, disk }) => ({ id, kind, disk })),
    );
    expect(opens.layout).toEqual(scenario.layout);
  });

  test("parameters, rules, and monitors have descriptions", () => {
    for (const parameter of scenario.parameters) {
      expect(parameter.help, parameter.id).toMatch(/\.$/);
      expect(parameter.values.length, parameter.id).toBeGreaterThan(1);
    }
    for (const rule of scenario.rules)
      for (const text of [rule.eli5, rule.expert, rule.source]) expect(text, rule.id).not.toBe("");
    // Every rule needs a real-world example, with a year or a name that the reader can look up.
    for (const rule of scenario.rules) expect(rule.realWorld ?? "", rule.id).toMatch(NAME_OR_YEAR);
    for (const monitor of scenario.monitors)
      for (const text of [monitor.title, monitor.eli5, monitor.source])
        expect(text, monitor.id).not.toBe("");
    expect(new Set(scenario.monitors.map((monitor) => monitor.id)).size).toBe(
      scenario.monitors.length,
    );
  });

  testOnce("invalid settings are rejected with one sentence, and valid settings run", () => {
    expect(settingsError(scenario, {})).toBeNull();
    const pairs = scenario.validateSettings
      ? scenario.parameters.flatMap((one, i) =>
          scenario.parameters
            .slice(i + 1)
            .flatMap((other) =>
              one.values.flatMap((a) =>
                other.values.map((b) => ({ [one.id]: a.value, [other.id]: b.value })),
              ),
            ),
        )
      : [];
    for (const parameters of [...settingsOf(scenario), ...pairs]) {
      const why = settingsError(scenario, parameters);
      const lines = [
        `scenario ${folder}`,
        ...Object.entries(parameters).map(([id, value]) => `set ${id} ${value}`),
      ];
      if (why === null) {
        const run = new Run(scenario, parseScript(lines.join("\n"), schema));
        run.seek(0.1 * SECOND);
        expect(run.events(1, run.trace.last).some((event) => event.type === "error")).toBe(false);
      } else {
        expect(why).toMatch(/^\S.{12,}[^.\s]$/);
        expect(() => parseScript(lines.join("\n"), schema)).toThrow(why);
      }
    }
  });

  test("a large cluster is fully connected", () => {
    const missing = variants
      .filter(({ nodes }) => isLargeCluster(nodes))
      .flatMap((largeCluster) =>
        largeCluster.nodes.flatMap((a, i) => {
          const b = largeCluster.nodes[(i * 7 + 1) % largeCluster.nodes.length]!;
          return a === b || largeCluster.links(a, b) !== null ? [] : [`${a.id} to ${b.id}`];
        }),
      );
    expect(missing).toEqual([]);
  });

  testOnce("presets are valid in a run in progress, and their shortcuts don't conflict", () => {
    const keys = scenario.presets.flatMap((preset) =>
      preset.key === undefined ? [] : [preset.key],
    );
    expect(new Set(keys).size).toBe(keys.length);
    for (const key of keys) expect(PAGE_KEYS).not.toContain(key);
    const run = new Run(scenario, emptyScript(scenario.id, 7));
    run.seek(12 * SECOND);
    for (const preset of scenario.presets) {
      if ("opens" in preset) {
        const text = [`scenario ${scenario.id}`, ...preset.opens].join("\n");
        const opened = new Run(scenario, parseScript(text, schema));
        opened.seek(12 * SECOND);
        expect(opened.events(1, opened.trace.last).map(({ type }) => type)).not.toContain("error");
        continue;
      }
      const lines = preset.script(run.world);
      expect(lines.length, preset.id).toBeGreaterThan(0);
      expect(
        () => parseActions(lines.join("\n"), scriptSchemaOf(run.scenario), run.time),
        preset.id,
      ).not.toThrow();
    }
  });

  testOnce("a client contacts the server named by `via` first", () => {
    for (const client of schema.clients)
      for (const { f, arguments: wanted } of scenario.operations) {
        const given = wanted.map((name) => (name === "key" ? (scenario.keys[0] ?? "x") : "1"));
        for (const server of schema.servers(client, f)) {
          const line = ["client", client, f, ...given, "via", server].join(" ");
          const steps = parseActions(`at 50ms ${line}`, schema, 0);
          expect(`at 50ms ${line}`).toBe(formatStep(steps[0]!));
          const run = new Run(scenario, { ...emptyScript(folder, 1), steps });
          run.seek(50 * MILLISECOND);
          const sent = run
            .events(1, run.trace.last)
            .filter(({ type, node }) => type === "send" && node === client);
          expect(sent[0]?.peer, line).toBe(server);
        }
      }
  });

  test("every timer that fires is declared, and every declared timer exists", () => {
    const fired = new Set(
      events().flatMap(([event]) => (event.type === "timer" ? [event.data.label] : [])),
    );
    const timers = new Set(variants.flatMap((variant) => variant.timers));
    for (const label of fired) expect(timers).toContain(label);
    const charted = variants
      .flatMap((variant) => variant.nodes)
      .flatMap((node) => node.behavior.chart?.().transitions ?? [])
      .map((transition) => transition.event.replace("after ", ""));
    // Skip this check in the fast test tier, which has too few runs for every timer to fire.
    for (const label of IS_SLOW_TIER ? timers : [])
      expect(fired.has(label) || charted.includes(label), label).toBe(true);
  });

  test("every log event has a sentence at both levels, and every message has a label", () => {
    const logNames = new Set<string>();
    // A run has thousands of events, and creating an assertion for each one would take longer than the run does.
    const problems = new Set<string>();
    for (const [event, { nodes, renderers }] of events()) {
      const renderer = renderers[nodes.find((node) => node.id === event.node)?.kind ?? ""];
      if (event.type === "log") {
        logNames.add(event.data.name);
        const narration = renderer?.narrate(event.data.name, event.data.data ?? {}, event.node!);
        for (const text of [narration?.eli5 ?? "", narration?.expert ?? ""])
          if (!/^[A-Za-z“].*[.?!”]$/s.test(text) || /undefined|null|\[object|NaN/.test(text))
            problems.add(`${event.node}: ${event.data.name} needs a whole sentence, not “${text}”`);
        if (narration?.weight !== "detail" && !narration?.source)
          problems.add(`${event.data.name} has no source`);
      }
      if (event.type === "return" && /\{\d+\}/.test(JSON.stringify(event.data)))
        problems.add(`unfilled placeholder in ${JSON.stringify(event.data)}`);
      if (event.type === "send" && !renderer?.message(event.data.message).label.trim())
        problems.add(`${event.data.message.type} has no label`);
    }
    expect([...problems].slice(0, 8)).toEqual([]);
    if (IS_SLOW_TIER) expect(logNames.size).toBeGreaterThan(3);
  });

  test("every node renders without missing values, whether it is up or crashed", () => {
    for (const run of (runs ??= faulty(scenario, 30))) {
      for (const node of run.world.nodes) {
        const renderer = run.scenario.renderers[node.spec.kind]!;
        const view =
          node.status === "crashed"
            ? renderer.down(node.disk)
            : renderer.view(node.state, { id: node.spec.id });
        expect(JSON.stringify(view)).not.toMatch(/undefined|\[object|NaN/);
        expect(structuredClone(view)).toEqual(view);
      }
    }
  });

  test("the compiled statecharts match XState at every step", () => {
    for (const run of (runs ??= faulty(scenario, 30))) {
      const played = { ...run.scenario };
      delete played.variant;
      const nodes = played.nodes.map((node) => {
        const own = node.behavior as MachineBehavior;
        return { ...node, behavior: { ...own, ...checkedByXState(own, own.machine) } };
      });
      const checked = new Run({ ...played, nodes, monitors: [], metrics: [] }, run.script);
      const breakReason = checked.advance(run.time, () => checked.world.steps > ORACLE_STEPS);
      expect(breakReason && checked.event(breakReason.event)?.data).toBeNull();
    }
  });

  test("a recorded script replays to the same hash after formatting and parsing", () => {
    // Every third run is enough, because all the settings share the code that formats and parses them.
    for (const run of (runs ??= faulty(scenario, 30)).filter((_, i) => i % 3 === 0)) {
      const recording = run.record();
      const again = new Run(scenario, parseScript(formatScript(recording), schema));
      again.seek(recording.until ?? run.time);
      expect(again.hash()).toBe(recording.hash);
      expect(stateHash(again.world)).toBe(stateHash(run.world));
    }
  });
}
