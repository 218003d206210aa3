/**
 * Turns a lesson's stored counterexamples into hints that guide the search. A hint gives the settings, the kinds of
 * faults, and their rough timing. It omits seeds, nodes, messages, and exact times, so the search still has to find a
 * failing run itself.
 */
import type { Intervention, Script } from "../sim/intervention.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { parseScript } from "../sim/script.ts";
import { areSettingsValid, startingSettings } from "../sim/settings.ts";
import type { Micros } from "../sim/time.ts";
import { scriptSchemaOf } from "../sim/script-schema.ts";
import type { Move } from "./moves.ts";
import type { SearchRequest } from "./request.ts";

export interface Hint {
  /** The initial parameters, including those that the user set. */
  readonly parameters: Script["parameters"];
  /**
   * One entry per intervention in the stored counterexample, in order. `gap` is the time since the previous
   * intervention, in simulated µs, and `moves` lists the kinds of random action that can produce it.
   */
  readonly steps: readonly { readonly gap: Micros; readonly moves: readonly Move[] }[];
  /** The operation types that clients were told to send. */
  readonly operations: readonly string[];
  /** The time from the last intervention to the violation, in simulated µs. */
  readonly wait: Micros;
}

const MOVES_FOR: Partial<Readonly<Record<Intervention["type"], readonly Move[]>>> = {
  crash: ["crash", "reboot"],
  pause: ["pause"],
  cut: ["cut", "cut one way"],
  partition: ["isolate", "isolate with company", "split", "split and ask", "split by data"],
  drop: ["drop"],
  duplicate: ["duplicate"],
  delay: ["delay"],
  deliver: ["deliver"],
  drift: ["drift", "skew"],
  fire: ["fire", "fire twins"],
  client: ["request"],
  set: ["turn"],
  traitor: ["betray"],
  restart: ["restart"],
  resume: ["resume"],
  heal: ["heal"],
};

/**
 * Returns a hint for each stored counterexample that applies to this search. One applies if the script turns off the
 * same rule, the search is looking for the same invariant, and their settings are compatible.
 */
export function hintsFor(
  scenario: LessonScenario,
  { script, target }: Pick<SearchRequest, "script" | "target">,
): readonly Hint[] {
  const records = (scenario.counterexamples ?? []).filter(
    ({ off, breaks }) => script.rules[off] === false && (target ?? breaks) === breaks,
  );
  return records.flatMap((record) => {
    const {
      parameters: recorded,
      steps,
      until = 0,
    } = parseScript(record.script.join("\n"), scriptSchemaOf(scenario));
    const parameters = { ...recorded, ...script.parameters };
    const settings = startingSettings(scenario, { rules: script.rules, parameters });
    if (!areSettingsValid(scenario, settings)) return [];
    return {
      parameters,
      steps: steps.flatMap(({ at, what }, i) => {
        const moves = MOVES_FOR[what.type];
        return moves ? { gap: at - (steps[i - 1]?.at ?? 0), moves } : [];
      }),
      operations: steps.flatMap(({ what }) => (what.type === "client" ? what.operation.f : [])),
      wait: until - (steps.at(-1)?.at ?? 0),
    };
  });
}
