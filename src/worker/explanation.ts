/** Explains a violation by finding its causes and the two events that are evidence of it. */
import type { Script } from "../sim/intervention.ts";
import { parseScript } from "../sim/script.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { scriptSchemaOf } from "../sim/script-schema.ts";
import { causesOf, type Suspect } from "../search/causes.ts";
import type { Explanation } from "./messages/searching.ts";
import { describeIntervention, type Description } from "./describe-intervention.ts";
import { describeCounterexample } from "./describe-counterexample.ts";

/** The maximum number of causes to list. A longer list no longer works as an explanation. */
const MAX_CAUSES = 4;
const FACTS = 2;

export function explanationOf(
  scenario: LessonScenario,
  text: string,
  monitor: string,
): Explanation {
  const script = parseScript(text, scriptSchemaOf(scenario));
  const causes = [...causesOf(scenario, { ...script, until: script.until ?? 0 }, monitor)];
  const steps = describeCounterexample(scenario, text, monitor)?.steps ?? [];
  const proofs = steps.filter(({ type }) => type === "proof");
  const keyEvents = steps.filter(({ type }) => type === "turn" || type === "proof");
  return {
    causes: causes.slice(0, MAX_CAUSES).map(({ suspect, script: without }) => ({
      type: suspect.type,
      ...(suspect.type === "rule" ? { rule: suspect.rule } : {}),
      ...describe(suspect, scenario, script),
      script: without,
    })),
    facts: (proofs.length >= FACTS ? proofs : keyEvents).slice(-FACTS),
  };
}

function describe(
  suspect: Suspect,
  scenario: LessonScenario,
  { steps }: Pick<Script, "steps">,
): Description {
  switch (suspect.type) {
    case "rule": {
      const { label } = scenario.rules.find(({ id }) => id === suspect.rule)!;
      const lastToggle = steps.findLast(
        ({ what }) => what.type === "rule" && what.rule === suspect.rule,
      );
      const again = lastToggle?.what.type === "rule" && lastToggle.what.on;
      const sentence = `The rule “${label}” ${again ? "was off for a while" : "is off"}.`;
      return { eli5: sentence, expert: sentence };
    }
    case "parameter": {
      const { label, values } = scenario.parameters.find(({ id }) => id === suspect.parameter)!;
      const value =
        values.find((candidate) => candidate.value === suspect.value)?.label ?? suspect.value;
      const sentence = `“${label}” is set to “${value}.”`;
      return { eli5: sentence, expert: sentence };
    }
    case "intervention":
      return describeIntervention(suspect.what, scenario, (message) => `Message m${message}`);
  }
}
