/**
 * Lets the user choose the lies that a Byzantine node tells. For example, `lie g0>g1 order retreat` makes g0 tell g1
 * that its order is “retreat.” Each lesson lists the topics and the possible false claims, so a node can forge only
 * what the fault model allows. A lie stays in effect until it is withdrawn. The sender's identity can't be forged.
 */
import type { Message, NodeId } from "./behavior.ts";
import type { Scenario, ByzantineBehavior } from "./scenario.ts";
import { unknownWord } from "./suggest.ts";

/** The ID of a special Byzantine behavior in which the user chooses the node's lies with `lie` commands. */
export const MANUAL = "by-hand";
/** The special claim in a `lie` command that makes the node tell the truth again. */
export const TRUTH = "truth";
/** The special claim in a `lie` command that makes the node send no message at all. It is available for every topic. */
export const NOTHING = "nothing";

/** Something that a Byzantine node can lie about. */
export interface Topic {
  /** The topic's ID in scripts, such as `order`. */
  readonly id: string;
  /** The topic's name in the UI, such as `its order`. It appears after the word “about.” */
  readonly label: string;
  /** The kinds of node that send and receive messages on this topic. */
  readonly from: string;
  readonly to: string;
  covers(message: Message): boolean;
  /**
   * The false claims that a node can make about this topic. Each claim's label, such as `“retreat”`, completes a
   * sentence like “g0 tells g1 …”.
   */
  readonly claims: readonly Pick<ByzantineBehavior, "id" | "label" | "says">[];
}

/** The claim that a Byzantine node makes to one receiver about one topic. All three fields are IDs. */
export interface Lie {
  readonly to: NodeId;
  readonly topic: string;
  readonly claim: string;
}

/**
 * Describes a topic that nodes can lie about, as plain data for the script parser and the UI. `claims` also includes
 * {@link TRUTH} and {@link NOTHING}.
 */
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

/** Returns an error message if `from` can't tell this lie, otherwise null. */
export function validateLie(infos: readonly TopicInfo[], from: NodeId, lie: Lie): string | null {
  if (infos.length === 0) return "this lesson doesn’t support lies";
  const own = infos.filter((info) => info.from.includes(from) && info.to.includes(lie.to));
  if (own.length === 0) return `${from} sends ${lie.to} nothing that it can lie about`;
  const topics = own.map(({ id }) => id);
  const info = own.find(({ id }) => id === lie.topic);
  if (!info)
    return infos.some(({ id }) => id === lie.topic)
      ? `${from} doesn’t send “${lie.topic}” to ${lie.to}; it can lie about: ${topics.join(", ")}`
      : unknownWord("topic", lie.topic, topics);
  const claims = info.claims.map(({ id }) => id);
  return claims.includes(lie.claim)
    ? null
    : unknownWord(`lie about “${lie.topic}” called`, lie.claim, claims);
}

/**
 * Looks up what a Byzantine node tells node `to` about a topic. Returns the ID of the false claim, or {@link TRUTH} if
 * there is none.
 */
export function claimOf(lies: readonly Lie[], to: NodeId, topic: string): string {
  return lies.find((lie) => lie.to === to && lie.topic === topic)?.claim ?? TRUTH;
}

/** Returns a copy of `lies` with `lie` added. It replaces any earlier lie for the same receiver and topic. */
export function withLie(lies: readonly Lie[], lie: Lie): readonly Lie[] {
  const others = lies.filter(({ to, topic }) => to !== lie.to || topic !== lie.topic);
  return lie.claim === TRUTH ? others : [...others, lie];
}

/** Applies a node's lies to an outgoing message. Returns the message to send, or null to send nothing. */
export function applyLies(
  { topics = [] }: Pick<Scenario, "topics">,
  lies: readonly Lie[],
  message: Message,
  direction: { readonly from: NodeId; readonly to: NodeId },
): Message | null {
  const topic = topics.find((candidate) => candidate.covers(message));
  const claim = topic ? claimOf(lies, direction.to, topic.id) : TRUTH;
  if (claim === TRUTH) return message;
  return topic?.claims.find(({ id }) => id === claim)?.says(message, direction) ?? null;
}
