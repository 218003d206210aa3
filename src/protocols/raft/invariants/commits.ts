/** What the empty entry at the beginning of a term is for (Ongaro & Ousterhout 2014, §5.4.2, §8). */
import { firstEventId, defineChecks, jointCommitted, lastIndex, lastTerm, violated } from "#sdk";
import { invariantInfo, verdicts } from "../text.ts";
import { raftOf } from "../selectors.ts";

/** A leader that knows its whole log to be on a majority has committed all of it: no entry waits for a client to come. */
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
