/** Counts how often the newest committed entry was replaced by a different one. With every rule on, it never is. */
import { termAt, type Micros, type VisualMetric } from "#sdk";
import { raftOf } from "../../protocols/raft/selectors.ts";

/** The index, term, and time of the newest committed entry, and the number of losses so far. */
interface Commits {
  readonly index: number;
  readonly term: number;
  readonly lost: number;
  readonly committedAt: Micros | null;
}

export const lostCommits: VisualMetric<Commits> = {
  id: "lost-commits",
  measuredAt: ({ committedAt }) => committedAt,
  start: () => ({ index: 0, term: 0, lost: 0, committedAt: null }),
  observe(state, { node }, { time }) {
    const raft = node?.stateName === "leader" ? raftOf(node) : null;
    if (!raft || raft.commitIndex < state.index || raft.currentTerm < state.term) return state;
    const replaced =
      state.index > raft.log.baseIndex && termAt(raft.log, state.index) !== state.term;
    if (!replaced && raft.commitIndex === state.index) return state;
    const index = raft.commitIndex;
    return {
      index,
      term: termAt(raft.log, index)!,
      lost: state.lost + Number(replaced),
      committedAt: time,
    };
  },
  read: ({ lost }) => [
    {
      id: "lost-commits",
      label: "lost commits",
      value: lost,
      unit: "",
      tone: lost > 0 ? "bad" : "plain",
    },
  ],
};
