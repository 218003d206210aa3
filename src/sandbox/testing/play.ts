/** Helpers for tests that run designs. */
import { SECOND } from "#sdk";
import { ActionError, Run } from "../../sim/run.ts";
import { parseActions, parseScript, ScriptError } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { statusOf, type Status } from "../measure/status.ts";
import { scenario, type SandboxScenario } from "../scenario.ts";

/** Opens a design. Lines are separated by line breaks or semicolons, and need no `scenario` line. */
export function open(lines: string, seed = 1): Run<SandboxScenario> {
  const text = `scenario sandbox\nseed ${seed}\n${lines.replaceAll(";", "\n")}`;
  return new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
}

/** Plays a run to a time in simulated seconds and returns its status. @throws If any node's code threw. */
export function playTo(run: Run<SandboxScenario>, seconds: number): Status {
  run.seek(Math.round(seconds * SECOND));
  const [error] = run.trace.errors;
  if (error) throw new Error(`${error.node} threw at ${error.time} µs: ${error.data.error}`);
  return statusOf(run.world);
}

/** Runs a design for some simulated seconds and returns its status. */
export function play(lines: string, seconds: number, seed = 1): Status {
  return playTo(open(lines, seed), seconds);
}

/** Applies script lines at the playhead. @throws ScriptError or ActionError if a line is refused. */
export function act(run: Run, text: string): void {
  for (const step of parseActions(text, scriptSchemaOf(run.scenario), run.time))
    run.intervene(step);
}

/** Applies script lines at the playhead, and stops without an error at the first one that is refused. */
export function actIfPossible(run: Run, text: string): void {
  try {
    act(run, text);
  } catch (error) {
    if (!(error instanceof ScriptError || error instanceof ActionError)) throw error;
  }
}
