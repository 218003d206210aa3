/**
 * Lies given by hand: `lie g0>g1 order retreat`. A lesson says what can be lied about and what can be claimed instead, so a traitor
 * forges only what its model allows. A lie stands until it is taken back, and the receiver always knows who has sent the message.
 */
import type { Message, NodeId } from "./behavior.ts";
import type { Scenario, ByzantineBehavior } from "./scenario.ts";
import { unknownWord } from "./suggest.ts";

/** How a node betrays that has been given lies. */
export const MANUAL = "by-hand";
/** The claim that takes a lie back. */
export const TRUTH = "truth";
/** The claim that every topic has: no message is sent. */
export const NOTHING = "nothing";

/** Something that a traitor can lie about. */
export interface Topic {
  /** As scripts write it: `order`. */
  readonly id: string;
  /** As it follows “about”: `its order`. */
  readonly label: string;
  /** The kinds of node that speak of it, and that are told. */
  readonly from: string;
  readonly to: string;
  covers(message: Message): boolean;
  /** What can be said in place of the truth. A label follows “tells g1”: `“retreat”`. */
  readonly claims: readonly Pick<ByzantineBehavior, "id" | "label" | "says">[];
}

/** What a traitor tells one receiver about one topic, by their ids. */
export interface Lie {
  readonly to: NodeId;
  readonly topic: string;
  readonly claim: string;
}

/** A topic as scripts and forms know it, with all its claims. */
export interface TopicInfo extends Pick<Topic, "id" | "label"> {
  readonly from: readonly NodeId[];
  readonly to: readonly NodeId[];
  readonly claims: readonly Pick<ByzantineBehavior, "id" | "label">[];
}

export function topicInfos({ topics = [], nodes }: Scenario): readonly TopicInfo[] {
  const ofKind = (kind: string) => nodes.filter((node) => node.kind === kind).map(({ id }) => id);
  return topics.map(({ id, label, from, to, claims }) => ({
    id,
    label,
    from: ofKind(from),
    to: ofKind(to),
    claims: [
      { id: TRUTH, label: "the truth" },
      ...claims.map((claim) => ({ id: claim.id, label: claim.label })),
      { id: NOTHING, label: "nothing" },
    ],
  }));
}

/** Why `from` cannot tell this lie, in one sentence; null when it can. */
export function wrongWithLie(cards: readonly TopicInfo[], from: NodeId, lie: Lie): string | null {
  if (cards.length === 0) return "nobody can lie in this lesson";
  const own = cards.filter((card) => card.from.includes(from) && card.to.includes(lie.to));
  if (own.length === 0) return `${from} tells ${lie.to} nothing that it could lie about`;
  const topics = own.map(({ id }) => id);
  const card = own.find(({ id }) => id === lie.topic);
  if (!card)
    return cards.some(({ id }) => id === lie.topic)
      ? `${from} sends ${lie.to} no “${lie.topic}”; it can lie about: ${topics.join(", ")}`
      : unknownWord("topic", lie.topic, topics);
  const claims = card.claims.map(({ id }) => id);
  return claims.includes(lie.claim)
    ? null
    : unknownWord(`lie about “${lie.topic}” called`, lie.claim, claims);
}

/** What `to` is told about a topic. */
export function claimOf(lies: readonly Lie[], to: NodeId, topic: string): string {
  return lies.find((lie) => lie.to === to && lie.topic === topic)?.claim ?? TRUTH;
}

/** A node's lies with one more: at most one for each receiver and topic. */
export function withLie(lies: readonly Lie[], lie: Lie): readonly Lie[] {
  const others = lies.filter(({ to, topic }) => to !== lie.to || topic !== lie.topic);
  return lie.claim === TRUTH ? others : [...others, lie];
}

/** What goes out in place of a message; null: nothing. */
export function told(
  { topics = [] }: Pick<Scenario, "topics">,
  lies: readonly Lie[],
  message: Message,
  way: { readonly from: NodeId; readonly to: NodeId },
): Message | null {
  const topic = topics.find((candidate) => candidate.covers(message));
  const claim = topic ? claimOf(lies, way.to, topic.id) : TRUTH;
  if (claim === TRUTH) return message;
  return topic?.claims.find(({ id }) => id === claim)?.says(message, way) ?? null;
}
