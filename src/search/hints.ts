/**
 * What a lesson's records teach the search: under which settings a rule matters, which kinds of fault broke a promise without it, about
 * when, and how long that took to show. Seeds, nodes, messages and exact times are not taken over: every run is still searched for.
 */
import type { Intervention, Script } from "../sim/intervention.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { parseScript } from "../sim/script.ts";
import { canWork, startingSettings } from "../sim/settings.ts";
import type { Micros } from "../sim/time.ts";
import { scriptSchemaOf } from "../sim/script-schema.ts";
import type { Move } from "./moves.ts";
import type { SearchRequest } from "./request.ts";

export interface Hint {
  /** The knobs at the start, the learner's own among them. */
  readonly parameters: Script["parameters"];
  /** For each intervention, in their order: how long after the one before it came, in simulated µs, and the moves that do such a thing. */
  readonly steps: readonly { readonly gap: Micros; readonly moves: readonly Move[] }[];
  /** The kinds of operation that clients were asked for. */
  readonly operations: readonly string[];
  /** How long after the last intervention the promise broke, in simulated µs. */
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

/** One hint for each rule that is off and has a record of the promise that is looked for, unless the record's settings cannot work with the script's. */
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
    if (!canWork(scenario, settings)) return [];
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
