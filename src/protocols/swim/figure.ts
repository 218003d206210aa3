/** What each member thinks of the one that was first suspected, and since when. */
import { SECOND, type Micros, type NodeId, type VisualMetric } from "#sdk";
import type { Status } from "./messages.ts";
import { getContext } from "./selectors.ts";

/** The lines get longer by so much at a time. */
const STEP = 5 * SECOND;

interface Opinion {
  readonly of: NodeId;
  readonly status: Exclude<Status, "alive">;
  readonly from: Micros;
  /** Null: it thinks so still. */
  readonly to: Micros | null;
}

interface Opinions {
  /** The member that was first suspected; null while all are well. */
  readonly about: NodeId | null;
  readonly opinions: readonly Opinion[];
}

const STYLES = {
  suspect: { text: "suspected", tone: "candidate" },
  confirm: { text: "✕", tone: "traitor" },
} as const;

export const opinions: VisualMetric<Opinions> = {
  id: "opinions",
  start: () => ({ about: null, opinions: [] }),
  observe(state, { node }, { time }) {
    const members = node ? getContext(node)?.members : undefined;
    if (!node || !members) return state;
    const { id } = node.spec;
    const subject =
      state.about ??
      Object.keys(members).find((member) => members[member]!.status !== "alive") ??
      null;
    if (subject === null || subject === id) return state;
    const status = members[subject]!.status;
    const last = state.opinions.find(({ of, to }) => of === id && to === null);
    if ((last?.status ?? "alive") === status) return state;
    const past = state.opinions.map((opinion) =>
      opinion === last ? { ...opinion, to: time } : opinion,
    );
    const now = status === "alive" ? [] : [{ of: id, status, from: time, to: null }];
    return { about: subject, opinions: [...past, ...now] };
  },
  read: () => [],
  figure({ about, opinions: all }, { nodes, time }) {
    const [first] = all;
    if (!first) return null;
    return {
      type: "times",
      title: `What each member thinks of ${about} (✕: failed)`,
      from: first.from,
      to: first.from + STEP * Math.max(1, Math.ceil((time - first.from) / STEP)),
      lines: nodes
        .filter(({ spec }) => spec.id !== about)
        .map(({ spec }) => ({
          label: spec.id,
          spans: all
            .filter(({ of }) => of === spec.id)
            .map(({ status, from, to }) => ({ from, to, ...STYLES[status] })),
        })),
    };
  },
};
