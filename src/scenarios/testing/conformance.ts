/** What every lesson must be, whatever it teaches. */
import { expect, test } from "vitest";
import { IS_SLOW_TIER, testSize } from "../../../build/test-tiers.ts";
import { lessons } from "../../catalog/lessons.ts";
import { isCrowd } from "../../kernel/crowd.ts";
import { emptyScript } from "../../kernel/intervention.ts";
import { randomFaults } from "../../kernel/random-faults.ts";
import { Run } from "../../kernel/run.ts";
import type { LessonScenario } from "../../sdk/lesson-scenario.ts";
import { printScript, printStep } from "../../kernel/script-text.ts";
import { parseActions, parseScript } from "../../kernel/script.ts";
import { startingSettings } from "../../kernel/settings.ts";
import { stateHash } from "../../kernel/testing/state-hash.ts";
import { MILLISECOND, SECOND } from "../../kernel/time.ts";
import type { TraceEvent } from "../../kernel/trace.ts";
import { choicesAt, scenarioAt, type Choices } from "../../kernel/variant.ts";
import { vocabularyOf } from "../../kernel/vocabulary.ts";
import type { MachineBehavior } from "../../protocols/machine.ts";
import { checkedByXState } from "../../statechart/testing/oracle.ts";

/** Keys that the page itself uses. */
const PAGE_KEYS = ["C", "X", "P", "H", "G", "E", "F", "B"];

/** A year, a version or a name: a capital that does not merely begin a sentence, or a product that has none. */
const NAME_OR_YEAR = /\d{4}|\d\.\d|[^.?!] [“(]?[A-Z]|\w[A-Z]|[A-Z]\w+’s|\b(etcd|nginx)\b/;

/** How many steps of each run are compared with XState. */
const ORACLE_STEPS = Number(process.env["NETSPLIT_ORACLE_STEPS"] ?? testSize(100, 500));

/** Why these choices cannot work; null when they can. */
function refused(scenario: LessonScenario, knobs: Choices): string | null {
  return scenario.validateSettings?.(startingSettings(scenario, { knobs })) ?? null;
}

/** The lesson as it opens, and each knob at each of its values, as far as they can work. */
function settingsOf(scenario: LessonScenario): Choices[] {
  const single = scenario.knobs.flatMap(({ id, values }) =>
    values.slice(1).map(({ value }) => ({ [id]: value })),
  );
  return [{}, ...single.filter((knobs) => refused(scenario, knobs) === null)];
}

/** Returns runs with random faults: one in the fast tier, and at least one per setting in the slow tier. */
function troubled(scenario: LessonScenario, seconds: number): Run<LessonScenario>[] {
  const settings = testSize([{}], settingsOf(scenario));
  return settings.flatMap((knobs, i) => {
    const crowd = isCrowd(scenarioAt(scenario, knobs).nodes);
    const costly = scenario.knobs.some(({ id, values }) =>
      values.some((each) => each.costly && each.value === knobs[id]),
    );
    const until = (crowd || costly ? 3 : seconds) * SECOND;
    return (i === 0 ? testSize([1], [1, 2, 3]) : [1]).map((seed) => {
      const run = new Run(scenario, {
        ...emptyScript(scenario.id, seed + i),
        knobs,
        steps: randomFaults(scenarioAt(scenario, knobs, seed + i), seed + i, until),
      });
      run.seek(until);
      return run;
    });
  });
}

/** Checks a lesson against all that the page, scripts and readers expect of one. */
export function testConformance(scenario: LessonScenario): void {
  const folder = scenario.id;
  const vocabulary = vocabularyOf(scenario);
  const variants = [...new Set(settingsOf(scenario).map((knobs) => scenarioAt(scenario, knobs)))];
  let runs: Run<LessonScenario>[] | null = null;
  const events = (): [TraceEvent, LessonScenario][] =>
    (runs ??= troubled(scenario, 30)).flatMap((run) =>
      run
        .events(1, run.trace.last)
        .map((event): [TraceEvent, LessonScenario] => [event, run.scenario]),
    );

  test("its card, its folder and its scenario bear the same name, and what comes before it exists", () => {
    const card = lessons.find((lesson) => lesson.id === folder);
    expect(scenario.id).toBe(folder);
    expect(card, "meta.ts").toBeDefined();
    for (const text of [card!.title, card!.chapter, card!.promise]) expect(text).not.toBe("");
    for (const prerequisite of card!.prerequisites)
      expect(lessons.map((lesson) => lesson.id)).toContain(prerequisite);
  });

  test("every node has its place on the stage and somebody who presents it", () => {
    for (const { layout, nodes, presenters } of variants) {
      const ids = nodes.map((node) => node.id);
      expect(Object.keys(layout).toSorted()).toEqual(ids.toSorted());
      for (const [id, { x, y }] of Object.entries(layout)) {
        for (const share of [x, y]) expect(share >= 0.04 && share <= 0.96, id).toBe(true);
      }
      for (const { id, kind, behavior } of nodes) {
        expect(presenters[kind], kind).toBeDefined();
        expect(behavior.chart?.(), `${id} has a statechart`).toBeDefined();
      }
    }
  });

  test("what is chosen before the start makes the lesson what it is, and nothing else does", () => {
    const chosen = Object.keys(choicesAt(scenario, {}));
    const dealt = scenario.variantUsesSeed === true;
    expect(scenario.variant !== undefined).toBe(dealt || chosen.length > 0);
    const opens = scenarioAt(scenario, {});
    expect(opens.nodes.map(({ id, kind, disk }) => ({ id, kind, disk }))).toEqual(
      scenario.nodes.map(({ id, kind, disk }) => ({ id, kind, disk })),
    );
    expect(opens.layout).toEqual(scenario.layout);
  });

  test("knobs, rules and monitors say what they are for", () => {
    for (const knob of scenario.knobs) {
      expect(knob.help, knob.id).toMatch(/\.$/);
      expect(knob.values.length, knob.id).toBeGreaterThan(1);
    }
    for (const rule of scenario.rules)
      for (const text of [rule.simple, rule.expert, rule.source])
        expect(text, rule.id).not.toBe("");
    // Why somebody should care: where it was forgotten, or who keeps it. With a year or a name, to be looked up.
    for (const rule of scenario.rules) expect(rule.known ?? "", rule.id).toMatch(NAME_OR_YEAR);
    for (const monitor of scenario.monitors)
      for (const text of [monitor.title, monitor.simple, monitor.source])
        expect(text, monitor.id).not.toBe("");
    expect(new Set(scenario.monitors.map((monitor) => monitor.id)).size).toBe(
      scenario.monitors.length,
    );
  });

  test("settings that cannot work are refused in one sentence, and all others run", () => {
    expect(refused(scenario, {})).toBeNull();
    const pairs = scenario.validateSettings
      ? scenario.knobs.flatMap((one, i) =>
          scenario.knobs
            .slice(i + 1)
            .flatMap((other) =>
              one.values.flatMap((a) =>
                other.values.map((b) => ({ [one.id]: a.value, [other.id]: b.value })),
              ),
            ),
        )
      : [];
    for (const knobs of [...settingsOf(scenario), ...pairs]) {
      const why = refused(scenario, knobs);
      const lines = [
        `scenario ${folder}`,
        ...Object.entries(knobs).map(([id, value]) => `set ${id} ${value}`),
      ];
      if (why === null) {
        const run = new Run(scenario, parseScript(lines.join("\n"), vocabulary));
        run.seek(0.1 * SECOND);
        expect(run.events(1, run.trace.last).some((event) => event.kind === "fault")).toBe(false);
      } else {
        expect(why).toMatch(/^\S.{12,}[^.\s]$/);
        expect(() => parseScript(lines.join("\n"), vocabulary)).toThrow(why);
      }
    }
  });

  test("in a crowd everyone is linked with everyone", () => {
    const missing = variants
      .filter(({ nodes }) => isCrowd(nodes))
      .flatMap((crowd) =>
        crowd.nodes.flatMap((a, i) => {
          const b = crowd.nodes[(i * 7 + 1) % crowd.nodes.length]!;
          return a === b || crowd.links(a, b) !== null ? [] : [`${a.id} to ${b.id}`];
        }),
      );
    expect(missing).toEqual([]);
  });

  test("presets do something in a run that is under way, by keys that are free", () => {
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
        const opened = new Run(scenario, parseScript(text, vocabulary));
        opened.seek(12 * SECOND);
        expect(opened.events(1, opened.trace.last).map(({ kind }) => kind)).not.toContain("fault");
        continue;
      }
      const lines = preset.script(run.world);
      expect(lines.length, preset.id).toBeGreaterThan(0);
      expect(
        () => parseActions(lines.join("\n"), vocabularyOf(run.scenario), run.time),
        preset.id,
      ).not.toThrow();
    }
  });

  test("a client that is told whom to ask asks there first", () => {
    for (const client of vocabulary.clients)
      for (const { f, arguments: wanted } of scenario.operations) {
        const given = wanted.map((name) => (name === "key" ? (scenario.keys[0] ?? "x") : "1"));
        for (const server of vocabulary.servers(client, f)) {
          const line = ["client", client, f, ...given, "via", server].join(" ");
          const steps = parseActions(`at 50ms ${line}`, vocabulary, 0);
          expect(`at 50ms ${line}`).toBe(printStep(steps[0]!));
          const run = new Run(scenario, { ...emptyScript(folder, 1), steps });
          run.seek(50 * MILLISECOND);
          const sent = run
            .events(1, run.trace.last)
            .filter(({ kind, node }) => kind === "send" && node === client);
          expect(sent[0]?.peer, line).toBe(server);
        }
      }
  });

  test("every timer that rings has a name that scripts know, and every name a timer", () => {
    const rung = new Set(
      events().flatMap(([event]) => (event.kind === "timer" ? [event.data.label] : [])),
    );
    const timers = new Set(variants.flatMap((variant) => variant.timers));
    for (const label of rung) expect(timers).toContain(label);
    const charted = variants
      .flatMap((variant) => variant.nodes)
      .flatMap((node) => node.behavior.chart?.().transitions ?? [])
      .map((transition) => transition.event.replace("after ", ""));
    // Only the slow tier has enough runs to fire every timer.
    for (const label of IS_SLOW_TIER ? timers : [])
      expect(rung.has(label) || charted.includes(label), label).toBe(true);
  });

  test("every note has its sentence at both levels, and every message its look", () => {
    const notes = new Set<string>();
    for (const [event, { nodes, presenters }] of events()) {
      const presenter = presenters[nodes.find((node) => node.id === event.node)?.kind ?? ""];
      if (event.kind === "note") {
        notes.add(event.data.note);
        const told = presenter?.narrate(event.data.note, event.data.about ?? {}, event.node!);
        expect(told, `${event.node}: ${event.data.note}`).toBeTruthy();
        for (const sentence of [told!.simple, told!.expert]) {
          expect(sentence, event.data.note).toMatch(/^[A-Za-z“].*[.?!”]$/s);
          expect(sentence, event.data.note).not.toMatch(/undefined|null|\[object|NaN/);
        }
        if (told!.weight !== "detail") expect(told!.source, event.data.note).toBeTruthy();
      }
      if (event.kind === "send")
        expect(presenter?.message(event.data.message).label, event.data.message.type).toMatch(/\S/);
    }
    if (IS_SLOW_TIER) expect(notes.size).toBeGreaterThan(3);
  });

  test("every node shows itself, up and down, without holes", () => {
    for (const run of (runs ??= troubled(scenario, 30))) {
      for (const node of run.world.nodes) {
        const presenter = run.scenario.presenters[node.spec.kind]!;
        const view =
          node.status === "crashed"
            ? presenter.down(node.disk)
            : presenter.view(node.state, { id: node.spec.id });
        expect(JSON.stringify(view)).not.toMatch(/undefined|\[object|NaN/);
        expect(structuredClone(view)).toEqual(view);
      }
    }
  });

  test("at every step the compiled statecharts do what XState does", () => {
    for (const run of (runs ??= troubled(scenario, 30))) {
      const played = { ...run.scenario };
      delete played.variant;
      const nodes = played.nodes.map((node) => {
        const own = node.behavior as MachineBehavior;
        return { ...node, behavior: { ...own, ...checkedByXState(own, own.machine) } };
      });
      const checked = new Run({ ...played, nodes, monitors: [], meters: [] }, run.script);
      const alarm = checked.advance(run.time, () => checked.world.steps > ORACLE_STEPS);
      expect(alarm && checked.event(alarm.event)?.data).toBeNull();
    }
  });

  test("the same seed twice gives the same hash, and its script survives being written down", () => {
    for (const run of (runs ??= troubled(scenario, 30))) {
      const recording = run.record();
      const again = new Run(scenario, parseScript(printScript(recording), vocabulary));
      again.seek(recording.until ?? run.time);
      expect(again.hash()).toBe(recording.hash);
      expect(stateHash(again.world)).toBe(stateHash(run.world));
    }
  });
}
