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
   * The stored counterexample's interventions, in order. `gap` is the time since the previous one, in simulated µs.
   * `moves` lists the search actions that can produce the intervention, such as `crash` and `reboot` for a crash.
   */
  readonly steps: readonly { readonly gap: Micros; readonly moves: readonly Move[] }[];
  /** The types of client request in the stored counterexample, such as `write`. */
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
 * Returns a hint for each stored counterexample that fits this search. To fit, a counterexample must turn off a rule
 * that the script also turns off, violate an invariant that the search is looking for, and have compatible settings.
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
