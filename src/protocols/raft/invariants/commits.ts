/** The guarantee that the no-op entry at the start of a term provides (Ongaro & Ousterhout 2014, §5.4.2, §8). */
import { firstEventId, defineChecks, jointCommitted, lastIndex, lastTerm, violated } from "#sdk";
import { invariantInfo, verdicts } from "../text.ts";
import { raftOf } from "../selectors.ts";

/**
 * Once a leader knows that a majority has its whole log, all of it is committed. No entry has to wait for another
 * client request.
 */
export const storedIsCommitted = defineChecks().defineInvariant<null>({
  ...invariantInfo.storedIsCommitted,
  start: () => null,
  step(_, step) {
    const raft = step.node?.stateName === "leader" ? raftOf(step.node) : null;
    if (!raft) return null;
    const { id, log, commitIndex, matchIndex, members, currentTerm } = raft;
    const last = lastIndex(log);
    if (commitIndex >= last) return null;
    const stored = (server: string) => (server === id ? last : (matchIndex[server] ?? 0));
    if (jointCommitted(members.configuration, stored) < last) return null;
    return violated({
      ...verdicts.leftUncommitted(id, currentTerm, last, lastTerm(log)),
      nodes: [id],
      events: [firstEventId(step)],
    });
  },
});
