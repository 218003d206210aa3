/** Counts the acknowledged writes that the eventual store discards because a concurrent write has a higher timestamp. */
import {
  badAbove,
  compareTags,
  defineChecks,
  metricValue,
  type ClientReply,
  type NodeId,
  type WrongAnswer,
} from "#sdk";
import type { Copy } from "./messages.ts";
import { copiesOf, replicas } from "./selectors.ts";

interface Write {
  readonly client: NodeId;
  readonly op: number;
  readonly key: string;
  readonly stamp: Copy["stamp"];
  /** The timestamp of the copy that the write replaced at its own replica, if there was one. */
  readonly replaced: Copy["stamp"] | undefined;
}

interface Losses {
  readonly writes: readonly Write[];
  readonly count: number;
  readonly wrongAnswers: readonly WrongAnswer[];
}

/** How many writes and losses the metric remembers. */
const KEPT = 40;

/** A write is lost when its own replica replaces it with a write whose replica had only an older copy. */
export const lostWrites = defineChecks().defineMetric<Losses>({
  id: "lost-writes",
  start: () => ({ writes: [], count: 0, wrongAnswers: [] }),
  step(state, step) {
    const before = replicas.contextBefore(step)?.copies;
    if (!before || replicas.getContext(step.node)?.copies === before) return state;
    let next = state;
    for (const [key, { stamp }] of Object.entries(copiesOf(step.node!))) {
      const replaced = before[key]?.stamp;
      if (replaced && compareTags(replaced, stamp) === 0) continue;
      const reply = step.events.find(
        (event) => event.type === "send" && event.data.message.type === "ClientReply",
      );
      if (reply?.type === "send") {
        const { op } = reply.data.message as ClientReply;
        const write = { client: reply.peer!, op, key, stamp, replaced };
        next = { ...next, writes: [...next.writes, write].slice(-KEPT) };
      } else if (replaced?.by === step.node!.spec.id)
        next = afterReplacing(next, key, replaced, stamp);
    }
    return next;
  },
  read: ({ count, wrongAnswers }) => [
    metricValue("lost-writes", "writes lost", count, { ...badAbove(0), wrongAnswers }),
  ],
});

function afterReplacing(state: Losses, key: string, ...stamps: readonly Copy["stamp"][]): Losses {
  const [loser, winner] = stamps.map((stamp) =>
    state.writes.find((write) => write.key === key && compareTags(write.stamp, stamp) === 0),
  );
  if (!loser || !winner) return state;
  if (winner.replaced && compareTags(winner.replaced, loser.stamp) >= 0) return state;
  const lost = { client: loser.client, op: loser.op, note: "lost" };
  return {
    ...state,
    count: state.count + 1,
    wrongAnswers: [...state.wrongAnswers, lost].slice(-KEPT),
  };
}
