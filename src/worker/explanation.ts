/** Why a run breaks a promise, in words: what it would have taken to keep it, and the two things that break it. */
import type { Script } from "../kernel/intervention.ts";
import { parseScript } from "../kernel/script.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { vocabularyOf } from "../kernel/vocabulary.ts";
import { causesOf, type Suspect } from "../search/causes.ts";
import type { Explanation } from "../wire/searching.ts";
import { describeIntervention, type Told } from "./describe-intervention.ts";
import { tellStory } from "./story.ts";

/** More than so many causes explain nothing. */
const MOST = 4;
const FACTS = 2;

export function explanationOf(
  scenario: LessonScenario,
  text: string,
  monitor: string,
): Explanation {
  const script = parseScript(text, vocabularyOf(scenario));
  const causes = [...causesOf(scenario, { ...script, until: script.until ?? 0 }, monitor)];
  const steps = tellStory(scenario, text, monitor)?.steps ?? [];
  const proofs = steps.filter(({ kind }) => kind === "proof");
  const turns = steps.filter(({ kind }) => kind === "turn" || kind === "proof");
  return {
    causes: causes.slice(0, MOST).map(({ suspect, script: without }) => ({
      is: suspect.is,
      ...(suspect.is === "rule" ? { rule: suspect.rule } : {}),
      ...tell(suspect, scenario, script),
      script: without,
    })),
    facts: (proofs.length >= FACTS ? proofs : turns).slice(-FACTS),
  };
}

function tell(suspect: Suspect, scenario: LessonScenario, { steps }: Pick<Script, "steps">): Told {
  switch (suspect.is) {
    case "rule": {
      const { label } = scenario.rules.find(({ id }) => id === suspect.rule)!;
      const turn = steps.findLast(({ what }) => what.do === "rule" && what.rule === suspect.rule);
      const again = turn?.what.do === "rule" && turn.what.on;
      const sentence = `The rule “${label}” ${again ? "was off for a while" : "is off"}.`;
      return { simple: sentence, expert: sentence };
    }
    case "knob": {
      const { label, values } = scenario.knobs.find(({ id }) => id === suspect.knob)!;
      const value = values.find((each) => each.value === suspect.value)?.label ?? suspect.value;
      const sentence = `“${label}” is set to “${value}.”`;
      return { simple: sentence, expert: sentence };
    }
    case "intervention":
      return describeIntervention(suspect.what, scenario, (message) => `Message m${message}`);
  }
}
