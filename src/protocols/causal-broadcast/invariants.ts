/** Causal delivery, by its definition. What a message depends on is read from what its sender had delivered, not from its stamp. */
import {
  defineChecks,
  disksSurvive,
  violated,
  type EventId,
  type ObservedEvent,
  type NodeId,
  type VersionVector,
} from "#sdk";
import { invariantInfo, verdicts, type logEvents, type PostData } from "./text.ts";
import { counts, isSame } from "./post.ts";

interface Sent extends PostData {
  /** What its sender had delivered before. */
  readonly causes: VersionVector;
  readonly event: EventId;
}

interface Deliveries {
  /** As long as the promise holds, each member has the first so many messages of each sender. */
  readonly has: Readonly<Record<NodeId, VersionVector>>;
  /** The messages that not all have delivered, the oldest first. */
  readonly open: readonly Sent[];
}

function delivered(
  { has: before, open }: Deliveries,
  post: PostData,
  { node, id }: ObservedEvent<"log">,
) {
  const own = before[node]!;
  if (counts(own, post))
    return violated({ ...verdicts.twice(node, post), nodes: [node], events: [id] });
  const sent = open.find((entry) => isSame(entry, post));
  // After an excused violation the judge begins anew, and does not know the older messages.
  if (!sent) return { has: before, open };
  const missing = open.find((entry) => counts(sent.causes, entry) && !counts(own, entry));
  if (missing)
    return violated({
      ...verdicts.tooEarly(node, post, missing),
      nodes: [...new Set([node, post.sender, missing.sender])],
      events: [missing.event, sent.event, id],
    });
  const has = { ...before, [node]: { ...own, [post.sender]: post.number } };
  const everywhere = Object.values(has).every((vector) => counts(vector, post));
  return { has, open: everywhere ? open.filter((entry) => entry !== sent) : open };
}

export const causalDelivery = defineChecks<typeof logEvents>().defineInvariant<Deliveries>({
  ...invariantInfo,
  assumes: [disksSurvive],
  start: ({ nodes }) => ({
    has: Object.fromEntries(nodes.map(({ spec }) => [spec.id, {}])),
    open: [],
  }),
  on: {
    log: {
      posted({ has, open }, post, event) {
        const sent = { ...post, causes: has[event.node]!, event: event.id };
        return delivered({ has, open: [...open, sent] }, post, event);
      },
      delivered,
    },
  },
});
