/** How members and their messages are drawn. */
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  ruleOn,
  valueColor,
  type MessageStyles,
  type NodeView,
} from "#sdk";
import { BUY, help, logEvents } from "./text.ts";
import { counts, formatStamp, isSame, type Post } from "./post.ts";
import { HOLD_BACK_QUEUE } from "./rules.ts";
import type { ChatMessage, Member, MemberDisk } from "./machine.ts";

const stateStyles = {
  ready: { role: "member", tone: "follower", shape: "circle", legend: "holds nothing back" },
  holding: {
    role: "holds back",
    tone: "candidate",
    shape: "dashed",
    legend: "holds a message back",
  },
} as const;

const stamped = ({ text, vector }: Post): string => `${text} ${formatStamp(vector)}`;

const messages: MessageStyles<ChatMessage> = {
  Post: {
    glyph: "square",
    tone: "leader",
    label: stamped,
    legend: "message, with its timestamp",
    varies: (post) => ({ mark: stamped(post), value: post.text }),
  },
  Status: {
    glyph: "ring",
    tone: "plain",
    label: ({ vector }) => `I’ve seen ${formatStamp(vector)}`,
    legend: "status: what a member has delivered",
    varies: () => ({ mark: "", control: true }),
  },
};

/** The most messages that are drawn under a member. */
const ROWS = 3;

/** Returns whether a message in the chat was delivered before one of its causes. */
export function isOutOfOrder({ chat, early }: Member, post: Post): boolean {
  const later = chat.slice(chat.indexOf(post) + 1);
  return (
    early.some((other) => isSame(other, post)) || later.some((other) => counts(post.vector, other))
  );
}

const chatRow = (post: Post) => ({
  value: post.text,
  text: `${post.sender}: ${post.text}`,
  title: stamped(post),
});

/** The most held messages that are drawn. They take the place of the oldest delivered ones. */
const HELD_ROWS = 2;

/** Returns the member's vector, its latest delivered messages, and then the ones that it holds back, which are dashed. */
function rowsOf(member: Member) {
  const held = member.queue
    .slice(0, HELD_ROWS)
    .map((post) => ({ ...chatRow(post), text: `held: ${post.text}`, pending: true }));
  const chat = member.chat
    .slice(held.length - ROWS)
    .map((post) => ({ ...chatRow(post), conflict: isOutOfOrder(member, post) }));
  // Without the hold-back queue, delivery doesn't depend on the vector.
  if (!ruleOn(member, HOLD_BACK_QUEUE)) return chat;
  const stamp = formatStamp(member.vector);
  return [{ value: "counts", text: `seen ${stamp}`, title: `Vector: ${stamp}` }, ...chat, ...held];
}

/** Returns the ticket that a member bought. It's for the old day if “Buy now!” was shown before its question. */
export function ticketsOf({ chat, early, vector }: Member): NonNullable<NodeView["tickets"]> {
  const index = chat.findLastIndex(({ text }) => text === BUY);
  const question = chat[index]?.answers;
  if (!question) return [];
  const isQuestion = (post: Post) => isSame(post, question);
  const isShown = counts(vector, question) || early.some(isQuestion);
  if (isShown && !chat.slice(index).some(isQuestion)) return [{ text: "Friday", severity: "good" }];
  return [{ text: "Thursday", severity: "bad" }];
}

function statusOf(member: Member): Partial<NodeView> {
  const { chat, queue } = member;
  const [ticket] = ticketsOf(member);
  if (chat.slice(-ROWS).some((post) => isOutOfOrder(member, post)))
    return { caption: ticket?.severity === "bad" ? "lost $60" : "out of order", severity: "bad" };
  if (queue.length > HELD_ROWS)
    return { caption: `holds ${queue.length} back`, severity: "warning" };
  if (queue.length > 0) return { severity: "warning" };
  return ticket?.severity === "good" ? { severity: "good" } : {};
}

const cellOf = (post: Post, settled: boolean) => ({
  text: post.text,
  epoch: valueColor(post.text),
  settled,
  title: `${stamped(post)} from ${post.sender}: ${settled ? "delivered" : "held back"}`,
});

/** Returns the view of the state on disk, which a crashed member has too. */
function stored({ vector, chat = [], unstable = [] }: Partial<MemberDisk>) {
  const stamp = vector ? formatStamp(vector) : null;
  return {
    rows: chat.slice(-ROWS).map(chatRow),
    cells: chat.map((post) => cellOf(post, true)),
    fields: onDisk({
      VT: stamp,
      chat: chat.map(({ text }) => text).join(" ") || "empty",
      "kept for others": unstable.length,
    }),
  };
}

/** Returns the members' renderer. A large group has no room for `tickets`. Without `stamps`, a post shows only its text. */
export const createMemberRenderer = (tickets: boolean, stamps: boolean) =>
  createRenderer<Member, MemberDisk>({
    body: "user",
    room: { rows: ROWS + 1, status: 1, ...(tickets && { tickets }) },
    stateStyles,
    logEvents,
    help,
    message: createMessageRenderer<ChatMessage>(
      stamps ? messages : { ...messages, Post: { ...messages.Post, label: ({ text }) => text } },
    ),
    view(member) {
      const { cells, fields } = stored(member);
      const { queue } = member;
      return {
        // A member keeps its own shirt while it holds a message back.
        tone: "follower",
        rows: rowsOf(member),
        tickets: ticketsOf(member),
        ...statusOf(member),
        cells: [...cells, ...queue.slice(0, 2).map((post) => cellOf(post, false))],
        fields: [...fields, ...inMemory({ queue: queue.map(stamped).join(" ") || "empty" })],
      };
    },
    down: stored,
  });

export const legend = createLegend([stateStyles], messages);
