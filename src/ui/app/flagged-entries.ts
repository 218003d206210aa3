/** Marks the log entries that a flagged violation names. */
import type { NodeFrame, Tape, VerdictFrame } from "../../worker/messages/frame.ts";

type Entries = NonNullable<VerdictFrame["result"]["entries"]>;

/** Caches each marked node, because the canvas redraws whatever changes identity. */
const copies = new WeakMap<NodeFrame, { readonly entries: Entries; readonly marked: NodeFrame }>();

/** Returns the nodes with these entries of their labeled tapes drawn as conflicts. */
export function withFlaggedEntries(
  nodes: ReadonlyMap<string, NodeFrame>,
  entries: Entries | undefined,
): ReadonlyMap<string, NodeFrame> {
  if (!entries) return nodes;
  const markTape = (tape: Tape): Tape => ({
    ...tape,
    entries: tape.entries.map((entry, i) =>
      entries.some(({ log, index }) => log === tape.label && index === tape.first + i)
        ? { ...entry, state: "conflict" }
        : entry,
    ),
  });
  const mark = (node: NodeFrame): NodeFrame => {
    const { view } = node;
    if (!view.tapes) return node;
    if (copies.get(node)?.entries !== entries)
      copies.set(node, {
        entries,
        marked: { ...node, view: { ...view, tapes: view.tapes.map(markTape) } },
      });
    return copies.get(node)!.marked;
  };
  return new Map([...nodes].map(([id, node]) => [id, mark(node)]));
}
