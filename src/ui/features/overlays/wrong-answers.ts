/** Turns a user's successes into failures when a check or a metric finds that the answers were wrong. */
import type { NodeFrame, Service } from "../../../worker/messages/frame.ts";
import type { WrongAnswer } from "../../../worker/messages/verdicts.ts";
import type { Run } from "../../store/run.ts";
import { flaggedVerdicts } from "./highlighted.ts";

/**
 * Returns the wrong answers to show. In a lesson, only the invariants in `flags` contribute, so that a beat can keep a
 * loss secret until the learner has predicted it. The lab passes null, which stands for every invariant.
 */
export function wrongAnswersIn(run: Run, flags: readonly string[] | null): readonly WrongAnswer[] {
  const verdicts = flags === null ? run.verdicts : flaggedVerdicts(run, flags);
  return [...verdicts.map(({ result }) => result), ...run.metricValues].flatMap(
    ({ wrongAnswers = [] }) => wrongAnswers,
  );
}

/** Caches each marked node, because the canvas redraws whatever changes identity. */
const copies = new WeakMap<NodeFrame, { readonly key: string; readonly marked: NodeFrame }>();

/** Returns the nodes with each `wrong` answer shown as `shownAs`, unless it's already shown as stale or degraded. */
export function withWrongAnswers(
  nodes: ReadonlyMap<string, NodeFrame>,
  wrong: readonly WrongAnswer[],
  shownAs: Service = "failed",
): ReadonlyMap<string, NodeFrame> {
  if (wrong.length === 0) return nodes;
  return new Map([...nodes].map(([id, node]) => [id, mark(node, wrong, shownAs)]));
}

function mark(node: NodeFrame, wrong: readonly WrongAnswer[], shownAs: Service): NodeFrame {
  if (!node.outcomes) return node;
  const { latest, recent, ops = [] } = node.outcomes;
  const notes = ops.map((op, i) =>
    recent[i] === "served"
      ? wrong.find((answer) => answer.client === node.id && answer.op === op)?.note
      : undefined,
  );
  if (notes.every((note) => note === undefined)) return node;
  const key = notes.join();
  if (copies.get(node)?.key !== key) {
    const note = notes.at(-1);
    const outcomes = {
      latest: note === undefined ? latest : { ...latest, service: shownAs, note },
      recent: recent.map((service, i) => (notes[i] === undefined ? service : shownAs)),
      ops,
    };
    copies.set(node, { key, marked: { ...node, outcomes } });
  }
  return copies.get(node)!.marked;
}
