/** Collects the facts for the pictures of the phones, of the delivery rules, and of the concerts. */
import {
  defineChecks,
  figureMetric,
  meanDelay,
  MILLISECOND,
  nodeSelectors,
  numberOf,
  ruleOn,
  type Illustration,
  type Micros,
  type NodeId,
  type VersionVector,
  type World,
} from "#sdk";
import { MEMBER, type ChatMessage, type Member, type MemberDisk } from "./machine.ts";
import { counts, missingFor, type Post } from "./post.ts";
import { HOLD_BACK_QUEUE } from "./rules.ts";
import type { logEvents } from "./text.ts";
import { isOutOfOrder, ticketsOf } from "./view.ts";

export type Line = Pick<Post, "sender" | "text" | "vector">;

export interface Phone {
  readonly id: NodeId;
  readonly status: "up" | "paused" | "crashed";
  readonly vector: VersionVector | null;
  readonly chat: readonly (Line & { readonly isEarly: boolean })[];
  /** The first messages in the hold-back queue, and how many it has in all. */
  readonly held: readonly Line[];
  readonly queued: number;
  /** Whether the learner has turned the queue off in the lab. */
  readonly isQueueOff?: boolean;
  /** These missing messages aren't on their way, and either a held message needs them or their sender has crashed. */
  readonly lost: readonly Line[];
  readonly ticket: { readonly day: string; readonly isRight: boolean } | null;
  /** The newest dinner suggestion in the chat. It's null if the chat is about tickets. */
  readonly dinner: "undecided" | "pizza" | "noodles" | "mix-up" | "in-order" | null;
  /** The messages that the final challenge asks for, in order. */
  readonly agenda?: readonly string[];
}

export interface Check extends Line {
  readonly state: "held" | "ready" | "delivered";
  /** The members whose entries keep the message from being delivered. */
  readonly failing: readonly NodeId[];
}

export interface Phones {
  readonly phones: readonly Phone[];
  readonly hasStamps: boolean;
  /** The messages in flight. A status has no sender and no text. */
  readonly mail: readonly {
    readonly id: number;
    readonly post: Line | null;
    readonly vector: VersionVector;
    readonly duration: Micros;
  }[];
  /** How the last member's phone checks some messages, if the picture is about that. */
  readonly checks: readonly Check[] | null;
  /** The last member's phone before each delivery from its queue. They take no simulated time, so the picture slows them down. */
  readonly release?: {
    readonly at: Micros;
    readonly steps: readonly { readonly phone: Phone; readonly checks: readonly Check[] }[];
  };
  /** Whether this is the lab's picture, which has too many messages in flight to spell them all out. */
  readonly isLab?: true;
  /** Who gets each member's vectors, if the picture is about that. */
  readonly reports?: readonly {
    readonly from: NodeId;
    readonly to: NodeId;
    /** Whether this vector comes after one that is still in flight. */
    readonly isLater: boolean;
  }[];
  /** The delay of the slower direction between each two members, if the picture is about that. */
  readonly delays?: readonly {
    readonly from: NodeId;
    readonly to: NodeId;
    readonly delay: Micros;
  }[];
}

export interface Concerts extends Phones {
  /** How long a question takes to reach the last member, and the three parts of an answer's way through the middle one. */
  readonly race: Readonly<Record<"direct" | "there" | "thinking" | "onward", Micros>>;
}

const members = nodeSelectors<Member, Partial<MemberDisk>>(MEMBER);

/** The pictures have room for this many members, and for this many held messages. */
const [MEMBERS, MAX_HELD] = [3, 2];

const lineOf = ({ sender, text, vector }: Post): Line => ({ sender, text, vector });

const DISHES: Readonly<Record<string, Phone["dinner"]>> = {
  "Pizza?": "pizza",
  "Noodles?": "noodles",
};

const dinnerIn = (chat: readonly Line[]): Phone["dinner"] =>
  chat.flatMap(({ text }) => DISHES[text] ?? []).at(-1) ?? "undecided";

/** Adds the messages that a phone showed too early, which its vector doesn't count yet. */
function countShown(vector: VersionVector, chat: readonly Post[]): VersionVector {
  const early = chat.filter((post) => !counts(vector, post));
  return Object.fromEntries(
    Object.entries(vector).map(([id, count]) => [
      id,
      count + early.filter(({ sender }) => sender === id).length,
    ]),
  );
}

function factsOf({ nodes, packets, settings }: World): Phones {
  const flying = [...packets.values()];
  /** Returns the posts to mark as lost on their way to a member. */
  function lostFor(index: number, { queue, vector }: Member): Line[] {
    const [first] = queue;
    const matters = (post: Post) =>
      first
        ? counts(first.vector, post)
        : nodes.some(({ spec, status }) => spec.id === post.sender && status === "crashed");
    const coming = flying
      .flatMap(({ to, message }) => (to === index ? [message as ChatMessage] : []))
      .filter((message) => message.type === "Post");
    const isSame = (a: Line, b: Line) =>
      a.sender === b.sender && a.vector[a.sender] === b.vector[b.sender];
    return nodes
      .flatMap((node) =>
        (members.contextOrDisk(node).chat ?? []).filter(({ sender }) => sender === node.spec.id),
      )
      .filter((post) => matters(post) && !counts(vector, post))
      .filter((post) => ![...queue, ...coming].some((other) => isSame(post, other)))
      .map(lineOf);
  }
  const phones = nodes.map((node): Phone => {
    const member = members.getContext(node);
    const { chat = [], vector = null } = members.contextOrDisk(node);
    const [ticket] = member ? ticketsOf(member) : [];
    return {
      id: node.spec.id,
      status: node.status,
      vector: vector && countShown(vector, chat),
      chat: chat.map((post) => ({
        ...lineOf(post),
        isEarly: member ? isOutOfOrder(member, post) : false,
      })),
      held: member?.queue.slice(0, MAX_HELD).map(lineOf) ?? [],
      queued: member?.queue.length ?? 0,
      lost: member && node.status === "up" ? lostFor(node.index, member) : [],
      ticket: ticket ? { day: ticket.text, isRight: ticket.severity === "good" } : null,
      dinner: settings.parameters["answers"] === "nobody" ? dinnerIn(chat) : null,
    };
  });
  const mail = flying.map(({ id, sent, arrives, ...packet }) => {
    const message = packet.message as ChatMessage;
    const post = message.type === "Post" ? lineOf(message) : null;
    return { id, post, vector: message.vector, duration: arrives - sent };
  });
  return { phones, mail, hasStamps: settings.parameters["timestamps"] !== "hidden", checks: null };
}

const pictureOf = (title: string, facts: Phones): Illustration<Phones> => ({
  type: "illustration",
  name: "causal-broadcast/phones",
  title,
  facts,
});

/** Shows each member's chat and hold-back queue. */
export const phones = figureMetric("phones", (world) =>
  world.nodes.length === MEMBERS ? pictureOf("The group chat", factsOf(world)) : null,
);

/** Shows the phones, and who gets each member's next vector. */
export const reports = figureMetric("reports", (world) =>
  world.nodes.length === MEMBERS
    ? pictureOf("Who will each friend ask?", {
        ...factsOf(world),
        reports: world.nodes.flatMap((node) => {
          const member = members.getContext(node);
          if (!member) return [];
          const { id: from, peers, statuses } = member;
          const reportOf = (count: number, isLater: boolean) => ({
            from,
            to: peers[count % peers.length]!,
            isLater,
          });
          const isSending = [...world.packets.values()].some(
            (packet) =>
              packet.from === node.index && (packet.message as ChatMessage).type === "Status",
          );
          return isSending && statuses > 0
            ? [reportOf(statuses - 1, false), reportOf(statuses, true)]
            : reportOf(statuses, false);
        }),
      })
    : null,
);

/** Shows the phones, and how long each link takes. */
export const delays = figureMetric("delays", (world) => {
  if (world.nodes.length !== MEMBERS) return null;
  const ids = world.nodes.map(({ spec }) => spec.id);
  const way = (from: NodeId, to: NodeId) => ({ from, to, delay: meanDelay(world, from, to) });
  return pictureOf("Which message can overtake another?", {
    ...factsOf(world),
    delays: ids.flatMap((a, i) =>
      ids.slice(i + 1).map((b) => (way(a, b).delay > way(b, a).delay ? way(a, b) : way(b, a))),
    ),
  });
});

/** The final challenge asks for these messages in this order. */
const AGENDA = ["Friday?", "Pizza?", "Where?"];

/** Shows the phones in the final challenge, where only a chat in the right order leads to pizza. */
export const pizzaNight = figureMetric("pizza-night", (world) => {
  if (world.nodes.length !== MEMBERS) return null;
  const facts = factsOf(world);
  return pictureOf("Who makes it to pizza night?", {
    ...facts,
    phones: facts.phones.map((phone): Phone => {
      const lines = phone.chat.filter(({ text }) => AGENDA.includes(text));
      const isMixedUp = lines.some(({ text }, i) => text !== AGENDA[i]);
      const progress = lines.length === AGENDA.length ? "in-order" : "undecided";
      return { ...phone, agenda: AGENDA, dinner: isMixedUp ? "mix-up" : progress };
    }),
  });
});

/** Shows the phones in the lab, where a chat has more messages than fit. */
export const labPhones = figureMetric("lab-phones", (world) => {
  if (world.nodes.length !== MEMBERS) return null;
  const facts = factsOf(world);
  return pictureOf("Everyone’s last three messages", {
    ...facts,
    phones: facts.phones.map((phone) => ({
      ...phone,
      chat: phone.chat.slice(-3),
      dinner: null,
      ticket: null,
      isQueueOff: !ruleOn(world.settings, HOLD_BACK_QUEUE),
    })),
    isLab: true,
  });
});

function check(posts: readonly Post[], own: VersionVector): Check[] {
  return posts.slice(0, MAX_HELD).map((post) => {
    const failing = missingFor(own, post).map(({ sender }) => sender);
    const state = counts(own, post) ? "delivered" : failing.length > 0 ? "held" : "ready";
    return { ...lineOf(post), state, failing };
  });
}

/** Returns a phone as it was before it delivered the last `count` messages in its chat. */
function rewind(phone: Phone, count: number): Phone {
  const [chat, held] = [phone.chat.slice(0, -count), phone.chat.slice(-count)];
  const vector = Object.fromEntries(
    Object.entries(phone.vector ?? {}).map(([id, seen]) => [
      id,
      seen - held.filter(({ sender }) => sender === id).length,
    ]),
  );
  return { ...phone, chat, vector, held: held.slice(0, MAX_HELD), queued: count };
}

/** Checks the messages that the last member most recently held back. */
export const deliveryRules = defineChecks<typeof logEvents>().defineMetric<{
  readonly held: readonly Post[];
  /** When the last of them was delivered. */
  readonly releasedAt: Micros | null;
}>({
  id: "rule",
  current: true,
  start: () => ({ held: [], releasedAt: null }),
  // Every step returns a new object, because the picture also depends on the nodes and the messages.
  step({ held, releasedAt }, _, { nodes, time }) {
    const member = members.getContext(nodes.at(-1)!);
    if (member?.queue.length) return { held: member.queue, releasedAt: null };
    const isReleased = member && held.length > 0 && held.every((one) => counts(member.vector, one));
    return { held, releasedAt: releasedAt ?? (isReleased ? time : null) };
  },
  read: () => [],
  figure({ held, releasedAt }, world) {
    if (world.nodes.length !== MEMBERS) return null;
    const node = world.nodes.at(-1)!;
    const facts = factsOf(world);
    const stepAt = (i: number) => {
      const phone = rewind(facts.phones.at(-1)!, held.length - i);
      return { phone, checks: check(held, phone.vector!) };
    };
    return pictureOf(`Inside ${node.spec.id}’s phone: what can it deliver?`, {
      ...facts,
      checks: check(held, members.getContext(node)?.vector ?? {}),
      ...(releasedAt !== null && {
        release: { at: releasedAt, steps: held.map((_, i) => stepAt(i)) },
      }),
    });
  },
});

function raceIn(world: World): Concerts["race"] {
  const [first, middle, last] = world.nodes.map(({ spec }) => spec.id) as [NodeId, NodeId, NodeId];
  return {
    direct: meanDelay(world, first, last),
    there: meanDelay(world, first, middle),
    thinking: numberOf(world.settings.parameters["thinking"]) * MILLISECOND,
    onward: meanDelay(world, middle, last),
  };
}

/** Shows which concert each member has a ticket for. */
export const concerts = figureMetric("concerts", (world): Illustration<Concerts> | null =>
  world.nodes.length === MEMBERS
    ? {
        type: "illustration",
        name: "causal-broadcast/concerts",
        title: "Who goes to which show?",
        facts: { ...factsOf(world), race: raceIn(world) },
      }
    : null,
);
