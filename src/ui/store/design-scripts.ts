/** Turns a run back into the design that its user has built, and that design into a script that starts at time zero. */
import { EMPTY_DESIGN, labelOf, nodesOf, type Design } from "../../sandbox/design/design.ts";
import { applyEdit } from "../../sandbox/design/edit.ts";
import { designScript } from "../../sandbox/design/text.ts";
import type { Run } from "./run.ts";
import { parseScriptTime } from "./scripts.ts";

/** A timed line of a script. `at` is in simulated µs. */
export interface TimedLine {
  readonly at: number;
  readonly text: string;
}

const EDIT = /^(?:add|wire|unwire|remove|set|place) /;

/** Returns the interventions on the run's current branch, including those after the playhead. */
export function stepsOf({ branches }: Run): readonly TimedLine[] {
  return branches.find(({ current }) => current)?.interventions ?? [];
}

/** Returns the edits that the user has rewound past. */
export function editsAfterPlayhead(run: Run): TimedLine[] {
  return stepsOf(run).filter(({ at, text }) => at > run.time && EDIT.test(text));
}

/** Returns the `at` lines of a script. */
export function scheduleIn(script: string): TimedLine[] {
  return script.split("\n").flatMap((line) => {
    const [, time = "", actions = ""] = /^\s*at\s+(\S+)\s+([^#]+)/.exec(line) ?? [];
    const at = parseScriptTime(time);
    return at === null ? [] : actions.split(";").map((text) => ({ at, text: text.trim() }));
  });
}

/**
 * Returns the design that a run started with, after all of the user's edits. It doesn't depend on the playhead.
 *
 * @param isScripted - Picks out the edits that aren't the user's, such as an example's traffic spike.
 */
export function builtDesign(run: Run, isScripted: (step: TimedLine) => boolean): Design {
  const start = run.start.split("\n");
  const steps = stepsOf(run);
  const own = withEdits([...start, ...steps.filter((step) => !isScripted(step)).map(textOf)]);
  // If the user has built on a scripted edit, the scripted edits become part of the design.
  return own.isComplete ? own.design : withEdits([...start, ...steps.map(textOf)]).design;
}

/** Returns a script that runs a design from time zero, with the lines of `schedule` that still apply to it. */
export function scriptFor(design: Design, seed: number, schedule: readonly TimedLine[]): string {
  let edited = design;
  const lines = schedule.flatMap(({ at, text }) => {
    const next = EDIT.test(text) ? tryEdit(edited, text) : namesExist(edited, text) && edited;
    if (!next) return [];
    edited = next;
    return `at ${at}us ${text}\n`;
  });
  return designScript(design, seed) + lines.join("");
}

/** Returns the design that a script starts with. It skips invalid lines. */
export function designIn(script: string): Design {
  return withEdits(script.split("\n")).design;
}

/** Lists the components that a script starts with, which tells saved designs apart. */
export function labelsIn(script: string): string {
  return designIn(script).components.map(labelOf).join(", ");
}

function textOf({ text }: TimedLine): string {
  return text;
}

function withEdits(lines: readonly string[]): { design: Design; isComplete: boolean } {
  let [design, isComplete] = [EMPTY_DESIGN, true];
  for (const line of lines) {
    const next = EDIT.test(line) ? tryEdit(design, line) : design;
    if (next) design = next;
    else isComplete = false;
  }
  return { design, isComplete };
}

function tryEdit(design: Design, line: string): Design | null {
  try {
    return applyEdit(design, line);
  } catch {
    return null;
  }
}

/** Returns whether the design has every node, component, and region that a fault names. */
function namesExist({ components }: Design, fault: string): boolean {
  const known = ["all", "wiped", ...components.flatMap((one) => [one.name, ...nodesOf(one)])];
  const [, ...words] = fault.split(/[\s|>-]+/);
  return words.every((word) => !/^[a-z]/i.test(word) || known.includes(word));
}
