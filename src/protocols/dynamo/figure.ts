/** The two quorums of the last write and the last read, as they grow. */
import type { Snapshot } from "../machine.ts";
import type { NodeId } from "../../kernel/behavior.ts";
import type { Outline } from "../../sdk/view/figure.ts";
import type { VisualMeter } from "../../sdk/view/visual-meter.ts";
import { noteIn } from "../notes.ts";
import type { notes } from "./en/notes.ts";
import type { DynamoContext, Operation, Request } from "./state.ts";
import { REPLICA } from "./world.ts";

interface Group {
  readonly nodes: readonly NodeId[];
  readonly need: number;
}

type Quorums = Readonly<Record<Request["f"], Group | null>>;

const noted = noteIn<typeof notes>();
const ENDS = {
  read: ["read-done", "read-failed"],
  write: ["write-done", "write-failed"],
} as const;

/** Who has confirmed the last write, and who has answered the last read. */
export const quorums: VisualMeter<Quorums> = {
  id: "quorums",
  start: () => ({ read: null, write: null }),
  observe(memory, { node, events }) {
    if (node?.spec.kind !== REPLICA) return memory;
    for (const event of events)
      for (const f of ["read", "write"] as const)
        for (const end of ENDS[f]) {
          const ended = noted(event, end);
          if (ended) return { ...memory, [f]: { nodes: ended.about.from, need: ended.about.need } };
        }
    const state = node.state as Snapshot<DynamoContext> | undefined;
    const current = state?.context.current as Operation | null | undefined;
    if (!current) return memory;
    const nodes = Object.keys(current.answers);
    const before = memory[current.f];
    if (nodes.length === before?.nodes.length && nodes.every((id) => before.nodes.includes(id)))
      return memory;
    const now = { ...memory, [current.f]: { nodes, need: current.need } };
    // What was read of the value before is history.
    return current.f === "write" ? { ...now, read: null } : now;
  },
  read: () => [],
  figure: ({ read, write }) => ({
    is: "outlines",
    outlines: [
      ...outline(write, "write", "confirmed the write", "W"),
      ...outline(read, "read", "answered the read", "R"),
    ],
  }),
};

function outline(
  group: Group | null,
  tone: Outline["tone"],
  whole: string,
  letter: string,
): readonly Outline[] {
  if (!group || group.nodes.length === 0) return [];
  const { nodes, need } = group;
  const incomplete = nodes.length < need;
  return [
    {
      nodes,
      tone,
      incomplete,
      label: incomplete ? `${whole}: ${nodes.length} of ${letter} = ${need}` : whole,
    },
  ];
}
