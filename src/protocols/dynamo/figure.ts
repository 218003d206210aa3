/** A figure that outlines the quorums of the latest write and the latest read as they form. */
import { logEventMatcher, type NodeId, type Outline, type Snapshot, type VisualMetric } from "#sdk";
import type { logEvents } from "./text.ts";
import type { DynamoContext, Operation, Request } from "./state.ts";
import { REPLICA } from "./selectors.ts";

interface Group {
  readonly nodes: readonly NodeId[];
  readonly need: number;
}

type Quorums = Readonly<Record<Request["f"], Group | null>>;

const isLogEvent = logEventMatcher<typeof logEvents>();
const ENDS = {
  read: ["read-done", "read-failed"],
  write: ["write-done", "write-failed"],
} as const;

/** Tracks which nodes acknowledged the latest write and which responded to the latest read. */
export const quorums: VisualMetric<Quorums> = {
  id: "quorums",
  start: () => ({ read: null, write: null }),
  observe(monitorState, { node, events }) {
    if (node?.spec.kind !== REPLICA) return monitorState;
    for (const event of events)
      for (const f of ["read", "write"] as const)
        for (const end of ENDS[f]) {
          const ended = isLogEvent(event, end);
          if (ended)
            return { ...monitorState, [f]: { nodes: ended.data.from, need: ended.data.need } };
        }
    const state = node.state as Snapshot<DynamoContext> | undefined;
    const current = state?.context.current as Operation | null | undefined;
    if (!current) return monitorState;
    const nodes = Object.keys(current.answers);
    const before = monitorState[current.f];
    if (nodes.length === before?.nodes.length && nodes.every((id) => before.nodes.includes(id)))
      return monitorState;
    const now = { ...monitorState, [current.f]: { nodes, need: current.need } };
    // A new write makes the previous read's quorum irrelevant.
    return current.f === "write" ? { ...now, read: null } : now;
  },
  read: () => [],
  figure: ({ read, write }) => ({
    type: "outlines",
    outlines: [...outline(write, "write", "write quorum"), ...outline(read, "read", "read quorum")],
  }),
};

function outline(group: Group | null, tone: Outline["tone"], name: string): readonly Outline[] {
  if (!group || group.nodes.length === 0) return [];
  const { nodes, need } = group;
  const incomplete = nodes.length < need;
  return [
    {
      nodes,
      tone,
      incomplete,
      label: incomplete ? `${name}: ${nodes.length} of ${need}` : name,
    },
  ];
}
