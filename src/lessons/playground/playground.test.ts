import { describe, expect, test } from "vitest";
import type { LessonScenario } from "../../sdk/lesson-scenario.ts";
import { startingSettings } from "../../sim/settings.ts";
import { examplesOf } from "./examples.ts";
import { MachinePlayground, type PlaygroundState } from "./playground.ts";

const lessons = import.meta.glob<LessonScenario>("/src/lessons/*/scenario.ts", {
  import: "scenario",
  eager: true,
});

describe.each(Object.values(lessons).map((scenario) => [scenario.id, scenario] as const))(
  "%s",
  (_, scenario) => {
    const settings = startingSettings(scenario);
    const examples = examplesOf(scenario, settings);
    const kinds = new Map(scenario.nodes.map((node) => [node.kind, node]));

    test.each([...kinds])(
      "a %s boots in isolation and accepts every offered input",
      (_kind, node) => {
        const playground = new MachinePlayground(scenario, node, settings, examples);
        const start = playground.begin();
        expect(start.stateName).not.toBe("");
        expect(start.offers).not.toEqual([]);
        for (const offer of start.offers) {
          const next = playground.press(start, offer);
          expect(next.reactions.map(({ cause }) => cause)).toEqual([
            `${node.id} starts`,
            offer.label,
          ]);
        }
      },
    );
  },
);

test("an isolated Raft server becomes a candidate, then the leader once it gets enough votes", () => {
  const scenario = Object.values(lessons).find(({ id }) => id === "raft-election")!;
  const settings = startingSettings(scenario, { rules: { "pre-vote": false } });
  const server = scenario.nodes.find(({ id }) => id === "n1")!;
  const playground = new MachinePlayground(
    scenario,
    server,
    settings,
    examplesOf(scenario, settings),
  );
  const press = (state: PlaygroundState, label: RegExp) =>
    playground.press(
      state,
      state.offers.find((offer) => label.test(offer.label))!,
    );
  const candidate = press(playground.begin(), /^election timeout fires/);
  expect(candidate.stateName).toBe("candidate");
  expect(candidate.reactions.at(-1)!.effects).toEqual(
    expect.arrayContaining([
      "writes to disk: currentTerm 1, votedFor n1",
      "sends “vote for me?” to n2, n3, n4, n5",
    ]),
  );
  const vote = /^vote for term 1/;
  expect(press(press(candidate, vote), vote).stateName).toBe("leader");
});
