/** How members and their messages show. */
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  type MessageStyles,
} from "#sdk";
import { help, logEvents } from "./text.ts";
import { formatStamp, type Post } from "./post.ts";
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
    legend: "message, with its stamp",
    varies: (post) => ({ mark: stamped(post) }),
  },
  Status: {
    glyph: "ring",
    tone: "plain",
    label: ({ vector }) => `I have ${formatStamp(vector)}`,
    legend: "status: what a member has delivered",
  },
};

/** Each sender's messages have a colour. */
export const colorOf = ({ sender, vector }: Post): number =>
  Object.keys(vector).indexOf(sender) + 1;

const cellOf = (post: Post, settled: boolean) => ({
  text: post.text,
  epoch: colorOf(post),
  settled,
  title: `${stamped(post)} from ${post.sender}: ${settled ? "delivered" : "held back"}`,
});

/** What its disk tells, whether it is up or down. */
function stored({ vector, chat = [], unstable = [] }: Partial<MemberDisk>) {
  const stamp = vector ? formatStamp(vector) : null;
  return {
    ...(stamp && { badge: { text: stamp.slice(1, -1), title: `delivered: ${stamp}` } }),
    cells: chat.map((post) => cellOf(post, true)),
    fields: onDisk({
      VT: stamp,
      chat: chat.map(({ text }) => text).join(" ") || "empty",
      "kept for others": unstable.length,
    }),
  };
}

export const renderer = createRenderer<Member, MemberDisk>({
  body: "server",
  stateStyles,
  logEvents,
  help,
  message: createMessageRenderer(messages),
  view(member) {
    const { cells, fields, ...shown } = stored(member);
    const { queue } = member;
    return {
      ...shown,
      cells: [...cells, ...queue.slice(0, 2).map((post) => cellOf(post, false))],
      fields: [...fields, ...inMemory({ queue: queue.map(stamped).join(" ") || "empty" })],
    };
  },
  down: stored,
});

export const legend = createLegend([stateStyles], messages);
