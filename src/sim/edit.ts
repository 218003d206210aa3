/**
 * Edits change a scenario itself, by adding, connecting, configuring, or removing nodes. The simulator only recognizes
 * their lines. A scenario that accepts edits gives them their meaning in {@link Scenario.edit}.
 */
import type { Intervention } from "./intervention.ts";
import type { Scenario } from "./scenario.ts";

export type Edit = Extract<Intervention, { readonly type: "edit" }>;

/** The verbs of edits. `set` is an edit too if its setting belongs to a component, as in `set web.rate 500/s`. */
export const EDIT_VERBS: readonly string[] = ["add", "wire", "unwire", "remove", "place"];

/** Thrown when an edit is invalid. The message is one sentence that says what is wrong and what would be valid. */
export class EditError extends Error {
  override readonly name = "EditError";
}

/** Returns whether the words of a script line are an edit. */
export function isEdit([verb = "", target = ""]: readonly string[]): boolean {
  return EDIT_VERBS.includes(verb) || (verb === "set" && target.includes("."));
}

/** Returns whether an intervention only moves something on the canvas. It leaves no trace event, so it can't change the run hash. */
export function isPlacement(what: Intervention): boolean {
  return what.type === "edit" && what.line.startsWith("place ");
}

/** The latest result of each edit. It lets a replay produce the same scenario object, so that the page sees no change. */
const results = new WeakMap<Edit, { readonly before: Scenario; readonly after: Scenario }>();

/**
 * Returns the scenario after an intervention, which is the same scenario unless the intervention is an edit.
 *
 * @param running - Whether the run has started. A scenario can restrict some edits to a script's header.
 * @throws EditError if the edit is invalid or the scenario accepts no edits.
 */
export function scenarioAfter<S extends Scenario>(
  before: S,
  what: Intervention,
  running: boolean,
): S {
  if (what.type !== "edit") return before;
  if (!before.edit)
    throw new EditError(
      `“${what.line.slice(0, 40)}” edits a design, which only works in the Sandbox`,
    );
  let known = results.get(what);
  if (known?.before !== before)
    results.set(what, (known = { before, after: before.edit(what.line, running) }));
  // An edit returns a scenario of the same type, which the interface can't express.
  return known.after as S;
}
