/** Records which experiments the learner has tried. */
import type { Example } from "../../../../sandbox/content/examples/example.ts";
import { doneIn, type Done } from "../../../store/progress.ts";
import { SANDBOX } from "../../../store/routes.ts";
import type { Mark } from "../../home/marks.ts";

/** Returns the progress entry for an example's experiment. `index` starts at 0. */
export function experimentEntry({ id }: Example, index: number): Done {
  return { lesson: SANDBOX, what: "experiment", id: `${id}-${index + 1}` };
}

export function hasTried(list: readonly Done[], example: Example, index: number): boolean {
  const { lesson, what, id } = experimentEntry(example, index);
  return doneIn(list, lesson, what).some((entry) => entry.id === id);
}

/** Returns the progress in an example, which is done once all of its experiments have been tried. */
export function exampleMark(list: readonly Done[], example: Example): Mark {
  const all = example.experiments.length;
  const tried = example.experiments.filter((_, i) => hasTried(list, example, i)).length;
  if (tried === 0) return { type: "new", label: "Not started" };
  return { type: tried === all ? "done" : "begun", label: `Tried ${tried} of ${all} experiments` };
}
