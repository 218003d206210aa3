import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Script } from "../../kernel/intervention.ts";
import type { LessonScenario } from "../../sdk/lesson-scenario.ts";
import { parseScript } from "../../kernel/script.ts";
import { vocabularyOf } from "../../kernel/vocabulary.ts";
import type { Found } from "../../search/request.ts";
import type { Try } from "./tries.ts";

/** A bad run that a hunt has filed. */
export interface Find {
  readonly lesson: string;
  /** The broken promise. */
  readonly promise: string;
  readonly sentence: string;
  readonly interventions: number;
  readonly file: string;
}

interface Filed extends Find {
  /** The knobs that the run starts with off their defaults. */
  readonly knobs: Script["knobs"];
  /** A knob is turned while it goes on. */
  readonly turns: boolean;
}

/**
 * The bad runs of a hunt, as scripts in a folder: the shortest for each lesson, promise and set of knobs that it takes.
 */
export class Finds {
  private readonly filed = new Map<string, Filed>();

  constructor(private readonly folder: string) {}

  all(): readonly Find[] {
    return [...this.filed.values()];
  }

  /** Promises whose breaking under a try's settings stands in the folder already. */
  known({ scenario, knobs }: Try): readonly string[] {
    return this.of(scenario.id)
      .filter((find) => !find.turns)
      .filter((find) => Object.entries(find.knobs).every(([knob, value]) => knobs[knob] === value))
      .map((find) => find.promise);
  }

  /** Writes a bad run down; null when one as short of the same kind stands there. */
  file(scenario: LessonScenario, found: Found): Find | null {
    const { knobs, steps } = parseScript(found.script, vocabularyOf(scenario));
    const changed = steps.flatMap(({ what }) => (what.do === "set" ? [what.knob] : []));
    const kind = [...new Set([...Object.keys(knobs), ...changed])].toSorted().join("+");
    const name = `${scenario.id}-${found.monitor}-${kind === "" ? "defaults" : kind}.txt`;
    const before = this.filed.get(name);
    if (before && before.interventions <= found.interventions) return null;
    const file = join(this.folder, name);
    const find: Filed = {
      lesson: scenario.id,
      promise: found.monitor,
      sentence: found.expert,
      interventions: found.interventions,
      file,
      knobs,
      turns: changed.length > 0,
    };
    mkdirSync(this.folder, { recursive: true });
    writeFileSync(file, `# ${found.monitor}: ${found.expert}\n${found.script}`);
    this.filed.set(name, find);
    return find;
  }

  private of(lesson: string): readonly Filed[] {
    return [...this.filed.values()].filter((find) => find.lesson === lesson);
  }
}
