/**
 * Causal broadcast with vector clocks (CBCAST: Birman, Schiper, and Stephenson 1991), with a group chat on top. A member stamps each
 * message with the number of messages that it has delivered from each member. A receiver keeps the message in its hold-back queue until
 * it has delivered all of those too.
 *
 * The paper assumes lossless channels. Here, each member periodically sends its vector to one peer, which replies with the messages that
 * the member is missing, no matter who wrote them. A member keeps each message until it knows that everyone has it.
 */
import {
  scaleByWorkload,
  between,
  MILLISECOND,
  MINUTE,
  protocol,
  ruleOn,
  SECOND,
  numberOf,
  type Boot,
  type Micros,
  type NodeId,
  type ProtocolNode,
  type Received,
  type Settings,
  type VersionVector,
} from "#sdk";
import { answerTo, QUESTIONS, type logEvents } from "./text.ts";
import { counts, idOf, isDeliverable, isSame, missingFor, type Post } from "./post.ts";
import { HOLD_BACK_QUEUE } from "./rules.ts";

/** Reports which messages the sender has delivered. */
export interface Status {
  readonly type: "Status";
  readonly vector: VersionVector;
}
export type ChatMessage = Post | Status;

/** The state that survives a crash. */
export interface MemberDisk {
  /** How many of each member's messages have been delivered, without gaps. */
  readonly vector: VersionVector;
  /** The latest messages in the chat, oldest first. */
  readonly chat: readonly Post[];
  /** Delivered messages that a peer might still lack, each with its delivery time on the monotonic clock. */
  readonly unstable: readonly { readonly post: Post; readonly since: Micros }[];
}

export interface Member extends MemberDisk, Settings {
  readonly id: NodeId;
  /** The other members, starting with the next one in the group. */
  readonly peers: readonly NodeId[];
  /** The hold-back queue. */
  readonly queue: readonly Post[];
  /** Messages delivered before their causes, which `vector` can't count yet. This needs the rule to be off. */
  readonly early: readonly Post[];
  /** The last `Status` of each peer. */
  readonly known: Readonly<Record<NodeId, VersionVector>>;
  /** The number of `Status` messages sent. They go to the peers in rotation. */
  readonly statuses: number;
}

export const MEMBER = "member";

/** The number of messages that a chat keeps. */
const MAX_CHAT_LENGTH = 4;
/** The most messages that are queued or resent at once. The rest follow a later `Status`. */
const MAX_QUEUED = 64;
/** A newer message might still be in flight, so it isn't resent. */
export const MIN_RESEND_AGE = SECOND;

/** Returns the delay between reading a question and answering it, in local µs. */
export const thinkTime = ({ parameters }: Settings): Micros =>
  numberOf(parameters["thinking"]) * MILLISECOND;

function initialContext({ id, members, settings }: Boot): Member {
  const group = members[MEMBER]!;
  const index = group.indexOf(id);
  return {
    ...settings,
    id,
    peers: [...group.slice(index + 1), ...group.slice(0, index)],
    vector: Object.fromEntries(group.map((member) => [member, 0])),
    chat: [],
    unstable: [],
    queue: [],
    early: [],
    known: {},
    statuses: 0,
  };
}

/** Returns the fields of a post that appear in the event log. */
const logData = ({ type: _, asks: __, ...post }: Post) => post;

const isAnswered = ({ chat }: Member, question: Post): boolean =>
  chat.some(({ answers }) => isSame(question, answers));

const nextToDeliver = (member: Member): Post | undefined =>
  member.queue.find(
    (post) => !ruleOn(member, HOLD_BACK_QUEUE) || isDeliverable(member.vector, post),
  );

/** Returns a received `Post` without the fields that the simulator adds. */
const postIn = ({ from: _, now: __, monotonic: ___, random: ____, ...post }: Received<Post>) =>
  post as Post;

/** The event of the `thinking` timer. */
type ThinkingEvent = { readonly question: Post };

type MemberNode = ProtocolNode<ChatMessage, typeof logEvents, Member>;

function show(node: MemberNode, post: Post): void {
  node.assign({ chat: [...node.context.chat, post].slice(-MAX_CHAT_LENGTH) });
}

/** Counts a delivered message in the vector, and keeps it for peers that may have missed it. */
function count(node: MemberNode, post: Post): void {
  const { vector, unstable } = node.context;
  node.assign({
    vector: { ...vector, [post.sender]: post.number },
    unstable: [...unstable, { post, since: node.monotonic }],
  });
}

/** Counts the delivered messages that leave no gap in the vector. With the rule on, every message qualifies as soon as it's delivered. */
function countDelivered(node: MemberNode): void {
  const { early, vector } = node.context;
  const post = early.find((held) => isDeliverable(vector, held));
  if (!post) return;
  node.assign({ early: early.filter((other) => other !== post) });
  count(node, post);
  countDelivered(node);
}

/** Stamps a message, delivers it locally, and sends it to every other member. */
function broadcast(node: MemberNode, content: Pick<Post, "text" | "asks" | "answers">): void {
  const { id: sender, peers } = node.context;
  const number = node.context.vector[sender]! + 1;
  const vector = { ...node.context.vector, [sender]: number };
  const post: Post = { type: "Post", sender, number, vector, ...content };
  show(node, post);
  count(node, post);
  node.send(peers, post);
  node.log("posted", logData(post));
}

/** Starts thinking about an answer if the post is a question that this member should answer. */
function read(node: MemberNode, post: Post): void {
  const { id, parameters } = node.context;
  if (post.answers || parameters["answers"] === "nobody" || (post.asks ?? id) !== id) return;
  node.setTimer("thinking", thinkTime(node.context), {
    id: post.sender + post.number,
    data: { question: post },
  });
}

const { machine, action, applySettings } = protocol<ChatMessage, typeof logEvents, Member>()({
  initialContext,
  durable: ["vector", "chat", "unstable"],
  guards: {
    "is a duplicate": ({ vector, queue, early }, post: Post) =>
      counts(vector, post) || [...queue, ...early].some((held) => isSame(held, post)),
    "is deliverable": (member, post: Post) =>
      !ruleOn(member, HOLD_BACK_QUEUE) || isDeliverable(member.vector, post),
    "queue has room": ({ queue }) => queue.length < MAX_QUEUED,
    "queue is not empty": ({ queue }) => queue.length > 0,
    "has a deliverable message": (member) => nextToDeliver(member) !== undefined,
    "is unanswered": (member, { question }: ThinkingEvent) => !isAnswered(member, question),
  },
  delays: {
    nextQuestion: ({ parameters, peers }, random) =>
      parameters["workload"] === "off"
        ? 60 * MINUTE
        : scaleByWorkload(
            between(random, 0.5 * SECOND, 2 * peers.length * SECOND),
            parameters["workload"],
          ),
    nextStatus: () => 2 * SECOND,
  },
});

const askQuestion = action((node) => {
  const { id, vector, peers, parameters } = node.context;
  const turn = Object.keys(vector).indexOf(id) + 3 * vector[id]!;
  const asks = parameters["answers"] === "friend" && { asks: peers[0]! };
  broadcast(node, { text: QUESTIONS[turn % QUESTIONS.length]!, ...asks });
  node.restartTimer("nextQuestion");
});

const answer = action((node, { question }: ThinkingEvent) =>
  broadcast(node, { text: answerTo(question.text), answers: idOf(question) }),
);

const enqueue = action((node, post: Received<Post>) =>
  node.assign({ queue: [...node.context.queue, postIn(post)] }),
);

const logHeld = action((node, post: Received<Post>) =>
  node.log("held", { ...logData(postIn(post)), missing: missingFor(node.context.vector, post) }),
);

/** Delivers every message that is ready. Each delivery may unblock others. */
const deliver = action((node) => {
  node.persist();
  for (let post; (post = nextToDeliver(node.context));) {
    const { queue, early } = node.context;
    node.assign({ queue: queue.toSpliced(queue.indexOf(post), 1), early: [...early, post] });
    show(node, post);
    countDelivered(node);
    node.log("delivered", logData(post));
    read(node, post);
  }
});

const sendStatus = action((node) => {
  const { peers, statuses, vector } = node.context;
  node.send(peers[statuses % peers.length]!, { type: "Status", vector });
  node.assign({ statuses: statuses + 1 });
  node.restartTimer("nextStatus");
});

/** Sends a peer the messages that it's missing, and discards the ones that everyone has. */
const repair = action((node, { from, vector }: Received<Status>) => {
  const known = { ...node.context.known, [from]: vector };
  const unstable = node.context.unstable.filter(({ post }) =>
    node.context.peers.some((peer) => !counts(known[peer] ?? {}, post)),
  );
  // It's harmless if a crash brings discarded messages back, so this needs no disk write.
  node.assign({ known, unstable }, { persist: false });
  const missing = unstable
    .filter(({ post, since }) => !counts(vector, post) && node.monotonic - since >= MIN_RESEND_AGE)
    .slice(0, MAX_QUEUED);
  for (const { post } of missing) node.reply(post);
  if (missing.length > 0) node.log("repaired", { to: from, count: missing.length });
});

export const memberNode = machine({
  id: "member",
  initial: "ready",
  on: {
    settings: { actions: applySettings({ workload: ["nextQuestion"] }) },
    Post: [
      { guard: "is a duplicate" },
      { guard: "is deliverable", actions: enqueue },
      { guard: "queue has room", actions: [logHeld, enqueue] },
    ],
    Status: { actions: repair },
    thinking: { guard: "is unanswered", actions: answer },
  },
  after: { nextQuestion: { actions: askQuestion }, nextStatus: { actions: sendStatus } },
  states: {
    ready: { always: { guard: "queue is not empty", target: "holding" } },
    holding: { always: { guard: "has a deliverable message", target: "ready", actions: deliver } },
  },
});
