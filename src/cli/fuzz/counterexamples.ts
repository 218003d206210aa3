import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Script } from "../../sim/intervention.ts";
import type { LessonScenario } from "../../sdk/lesson-scenario.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import type { Found } from "../../search/request.ts";
import type { Attempt } from "./attempts.ts";

/** A saved counterexample, as it appears in the JSON output of `fuzz`. */
export interface CounterexampleJson {
  readonly lesson: string;
  /** The ID of the violated invariant. */
  readonly invariant: string;
  readonly message: string;
  readonly interventions: number;
  readonly file: string;
}

interface Saved {
  readonly json: CounterexampleJson;
  /** The parameters that start with a non-default value. */
  readonly parameters: Script["parameters"];
  /** Whether the script also changes a parameter during the run. */
  readonly changesParameters: boolean;
}

/**
 * Saves counterexample scripts in a folder. Two scripts count as duplicates if they use the same lesson, violate the
 * same invariant, and change the same parameters. Only the shorter one is kept.
 */
export class CounterexampleFolder {
  private readonly saved = new Map<string, Saved>();

  constructor(private readonly folder: string) {}

  all(): readonly CounterexampleJson[] {
    return [...this.saved.values()].map(({ json }) => json);
  }

  /**
   * Returns the IDs of the invariants that saved counterexamples already violate with this lesson and these parameters.
   */
  knownViolations({ scenario, parameters: attempted }: Attempt): readonly string[] {
    return [...this.saved.values()]
      .filter(({ json, changesParameters }) => json.lesson === scenario.id && !changesParameters)
      .filter(({ parameters }) =>
        Object.entries(parameters).every(([id, value]) => attempted[id] === value),
      )
      .map(({ json }) => json.invariant);
  }

  /** Saves a counterexample. Returns null if the folder has an equivalent one that is at least as short. */
  save(scenario: LessonScenario, found: Found): CounterexampleJson | null {
    const { parameters, steps } = parseScript(found.script, scriptSchemaOf(scenario));
    const changed = steps.flatMap(({ what }) => (what.type === "set" ? [what.parameter] : []));
    const suffix = [...new Set([...Object.keys(parameters), ...changed])].toSorted().join("+");
    const name = `${scenario.id}-${found.monitor}-${suffix || "defaults"}.txt`;
    const previous = this.saved.get(name);
    if (previous && previous.json.interventions <= found.interventions) return null;
    const json: CounterexampleJson = {
      lesson: scenario.id,
      invariant: found.monitor,
      message: found.expert,
      interventions: found.interventions,
      file: join(this.folder, name),
    };
    mkdirSync(this.folder, { recursive: true });
    writeFileSync(json.file, `# ${found.monitor}: ${found.expert}\n${found.script}`);
    this.saved.set(name, { json, parameters, changesParameters: changed.length > 0 });
    return json;
  }
}
