/** What the chain's own promise is called, and what is said when it breaks. */
import type { NodeId } from "../../../kernel/behavior.ts";
import { formatValue } from "../../../kernel/operation.ts";
import { PAPER } from "./notes.ts";

export const card = {
  id: "update-propagation",
  title: "Update propagation",
  eli5: "A server may be behind its predecessor, but it never skips an update.",
  source: PAPER,
};

export const diverged = (
  server: NodeId,
  predecessor: NodeId,
  seq: number,
  key: string,
  has: unknown,
  due: unknown,
) => ({
  eli5: `${server} has missed a note: for ${key} it has ${formatValue(has)}, and should have ${formatValue(due)}.`,
  expert: `After update ${seq}, ${key} is ${formatValue(due)} at ${predecessor} but ${formatValue(has)} at its successor ${server}.`,
});
