/** Close-ups of the delivery rule, and of the concert that each member ends up at. */
import {
  defineChecks,
  figureMetric,
  nodeSelectors,
  valueColor,
  type Card,
  type NodeId,
  type VersionVector,
} from "#sdk";
import { MEMBER, type ChatMessage, type Member } from "./machine.ts";
import { counts, missingFor, type Post } from "./post.ts";
import type { logEvents } from "./text.ts";
import { ticketsOf } from "./view.ts";

const members = nodeSelectors<Member>(MEMBER);

/** The most entries, and the most messages, that a close-up has room for. */
const [MAX_ENTRIES, MAX_POSTS] = [3, 2];

/** Lists a timestamp's entries. Those that count an undelivered cause are red. */
function postCard(post: Post, own: VersionVector, isHeld: boolean, isAlone: boolean): Card {
  const missing = missingFor(own, post).map(({ sender }) => sender);
  const noteOf = (id: NodeId): string => {
    if (!isHeld) return "";
    const isMissing = missing.includes(id);
    if (!isAlone || counts(own, post)) return isMissing ? " ✗" : " ✓";
    if (id === post.sender) return isMissing ? " ✗ not next" : " ✓ next";
    return isMissing ? " ✗ not seen" : " ✓";
  };
  const fields = Object.entries(post.vector).map(([label, count]) => ({
    label,
    text: `${count}${noteOf(label)}`,
    ...(isHeld && { severity: missing.includes(label) ? ("bad" as const) : ("good" as const) }),
  }));
  const card = { title: post.text, epoch: valueColor(post.text), fields };
  if (!isHeld) return { ...card, state: "open", stamp: "on its way" };
  if (counts(own, post)) return { ...card, severity: "good", stamp: "delivered" };
  // Next to another card, the entries have no room to say which rule they violate.
  const rule = missing.includes(post.sender) ? "rule 1 ✗" : "rule 2 ✗";
  return { ...card, severity: "warning", stamp: isAlone ? "held back" : rule };
}

/** Compares a member's vector with the messages that it last held back, or else with those on their way to it. */
export const deliveryRuleAt = (id: NodeId) =>
  defineChecks<typeof logEvents>().defineMetric<readonly Post[]>({
    id: "rule",
    current: true,
    start: () => [],
    step(held, { node }) {
      const queue = node?.spec.id === id ? members.getContext(node)?.queue : undefined;
      return queue?.length ? queue : held;
    },
    read: () => [],
    figure(held, world) {
      const node = world.node(id);
      const own = members.getContext(node)?.vector;
      if (!own || world.nodes.length > MAX_ENTRIES) return null;
      const coming = [...world.packets.values()]
        .flatMap(({ to, message }) => (to === node.index ? [message as ChatMessage] : []))
        .filter((message) => message.type === "Post");
      const posts = (held.length > 0 ? held : coming).slice(0, MAX_POSTS);
      const seen: Card = {
        title: `${id} has seen`,
        epoch: valueColor("counts"),
        fields: Object.entries(own).map(([label, count]) => ({ label, text: String(count) })),
      };
      const cards = posts.map((post, i): Card => ({
        ...postCard(post, own, held.length > 0, posts.length === 1),
        ...(i === 0 && { link: { sign: "vs." } }),
      }));
      const [gap] = held.flatMap((post) => missingFor(own, post));
      const released = held.length > 0 ? "Nothing is missing now." : "";
      const queue = `${gap ? "" : "Released from "}${id}’s hold-back queue`;
      return {
        type: "cards",
        title: held.length > 0 ? queue : `Has ${id} missed anything?`,
        below: gap ? `Waiting for ${gap.sender}’s message #${gap.number}.` : released,
        severity: gap ? "warning" : "good",
        rows: [{ cards: [seen, ...cards] }],
      };
    },
  });

/** Sorts the members by the day on their tickets. */
export const concerts = figureMetric("concerts", (world) => {
  const cardOf = (day: string, emblem: string, severity: "good" | "bad"): Card => {
    const tokens = members
      .contexts(world)
      .filter((member) => ticketsOf(member)[0]?.text === day)
      .map(({ id }) => ({ text: id, severity }));
    const look = tokens.length > 0 ? { emblem, severity } : { state: "idle" as const };
    return { title: day, value: tokens.length > 0 ? "" : "no one", tokens, ...look };
  };
  const cards = [
    cardOf("Thursday", "loudly-crying-face", "bad"),
    cardOf("Friday", "guitar", "good"),
  ];
  return { type: "cards", title: "Who goes to which show?", rows: [{ cards }] };
});
