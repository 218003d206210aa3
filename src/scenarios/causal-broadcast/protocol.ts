/**
 * Causal broadcast by vector clocks (CBCAST: Birman, Schiper and Stephenson 1991), and a group chat on top of it. A member stamps each
 * message with how many messages of each member it has delivered. A receiver keeps the message in its hold-back queue until it has
 * delivered all of those, too.
 *
 * The paper takes channels for granted that lose nothing. Here each member now and then tells one other its vector, and gets what it
 * lacks, no matter who wrote it. A message is kept for that until all are known to have it.
 */
import type { Boot, Effect, NodeId, Stimulus } from "../../kernel/behavior.ts";
import { between } from "../../kernel/chance.ts";
import { ruleOn, type Settings } from "../../kernel/settings.ts";
import { MILLISECOND, MINUTE, SECOND, type Micros } from "../../kernel/time.ts";
import { atWorkload } from "../../protocols/client-parts.ts";
import type { Received } from "../../protocols/machine.ts";
import { planning } from "../../protocols/plan.ts";
import { program, type Plan } from "../../protocols/program.ts";
import type { VersionVector } from "../../structures/version-vector.ts";
import type { notes } from "./en/notes.ts";
import { answerTo, QUESTIONS } from "./en/talk.ts";
import { counts, idOf, isDeliverable, isSame, missingFor, type Post } from "./post.ts";

/** “This is what I have delivered.” */
export interface Status {
  readonly type: "Status";
  readonly vector: VersionVector;
}
export type ChatMessage = Post | Status;

/** What a crash leaves in place. */
export interface MemberDisk {
  /** How many messages of each member it has delivered: always the first ones. */
  readonly vector: VersionVector;
  /** The last messages on its screen, the oldest first. */
  readonly chat: readonly Post[];
  /** Delivered messages that somebody may still lack, and since when it has them, by its monotonic clock. */
  readonly unstable: readonly { readonly post: Post; readonly since: Micros }[];
}

export interface Member extends MemberDisk, Settings {
  readonly id: NodeId;
  /** The others, beginning with the next one in the group. */
  readonly peers: readonly NodeId[];
  /** The hold-back queue. */
  readonly queue: readonly Post[];
  /** Without the rule: delivered before their causes, so that `vector` cannot count them yet. */
  readonly early: readonly Post[];
  /** The last `Status` of each peer. */
  readonly known: Readonly<Record<NodeId, VersionVector>>;
  /** How many it has sent. They go to the peers in turn. */
  readonly statuses: number;
}

export const MEMBER = "member";
/** Off: a message is delivered the moment it is received. */
export const HOLD_BACK_QUEUE = "hold-back-queue";

/** So many messages are on a member's screen. */
const SCREEN = 4;
/** So many wait in the queue, or are sent again at a time. The rest comes after a later `Status`. */
const MOST = 64;
/** A message that is younger may still be on its way, and is not sent again. */
const ON_ITS_WAY = SECOND;

/** The time to think before an answer, in local µs. */
export const thinkingOf = ({ knobs }: Settings): Micros => Number(knobs["thinking"]) * MILLISECOND;

function begin({ id, members, settings, disk }: Boot): Member {
  const group = members[MEMBER]!;
  const place = group.indexOf(id);
  return {
    ...settings,
    id,
    peers: [...group.slice(place + 1), ...group.slice(0, place)],
    ...{ vector: Object.fromEntries(group.map((member) => [member, 0])), chat: [], unstable: [] },
    ...disk,
    ...{ queue: [], early: [], known: {}, statuses: 0 },
  };
}

const { send, tell, setTimer } = planning<typeof notes, ChatMessage>();

const toDisk = ({ vector, chat, unstable }: MemberDisk): Effect => ({
  type: "persist",
  params: { vector, chat, unstable },
});

const shown = ({ chat }: Member, post: Post) => ({ chat: [...chat, post].slice(-SCREEN) });
const counted = ({ vector, unstable }: Member, post: Post, since: Micros) => ({
  vector: { ...vector, [post.sender]: post.number },
  unstable: [...unstable, { post, since }],
});

/** Stamps a message, delivers it to itself and sends it to all others. */
function broadcast(
  member: Member,
  content: Pick<Post, "text" | "asks" | "answers">,
  now: Micros,
): Plan<Member> {
  const { id: sender, peers } = member;
  const number = member.vector[sender]! + 1;
  const vector = { ...member.vector, [sender]: number };
  const post: Post = { type: "Post", sender, number, vector, ...content };
  const next = { ...shown(member, post), ...counted(member, post, now) };
  const sends = peers.map((peer) => send(peer, post));
  return { next, effects: [toDisk(next), ...sends, tell("posted", told(post))] };
}

function ask(member: Member, { monotonic }: Stimulus): Plan<Member> {
  const { id, vector, peers, knobs } = member;
  const turn = Object.keys(vector).indexOf(id) + 3 * vector[id]!;
  const asks = knobs["answers"] === "friend" && { asks: peers[0]! };
  return broadcast(member, { text: QUESTIONS[turn % QUESTIONS.length]!, ...asks }, monotonic);
}

/** A message as notes tell of it. */
const told = ({ type: _, asks: __, ...post }: Post) => post;

const isAnswered = ({ chat }: Member, question: Post): boolean =>
  chat.some(({ answers }) => isSame(question, answers));

/** The reader begins to think about a question that is meant for it. */
function read(member: Member, post: Post): Effect[] {
  const { id, knobs } = member;
  if (post.answers || knobs["answers"] === "nobody" || (post.asks ?? id) !== id) return [];
  return [setTimer("thinking", post.sender + post.number, thinkingOf(member), { question: post })];
}

const nextToDeliver = (member: Member): Post | undefined =>
  member.queue.find(
    (post) => !ruleOn(member, HOLD_BACK_QUEUE) || isDeliverable(member.vector, post),
  );

/** Delivers all that may be delivered. Each delivery may free others. */
function deliver(before: Member, { monotonic }: Stimulus): Plan<Member> {
  let member = before;
  const effects: Effect[] = [];
  for (let post; (post = nextToDeliver(member));) {
    const queue = member.queue.toSpliced(member.queue.indexOf(post), 1);
    const early = [...member.early, post];
    member = count({ ...member, ...shown(member, post), queue, early }, monotonic);
    effects.push(tell("delivered", told(post)), ...read(member, post));
  }
  return { next: member, effects: [toDisk(member), ...effects] };
}

/** Lets the vector count the delivered messages that leave no gap. With the rule on, that is each one at once. */
function count(member: Member, now: Micros): Member {
  const post = member.early.find((each) => isDeliverable(member.vector, each));
  if (!post) return member;
  const early = member.early.filter((each) => each !== post);
  return count({ ...member, ...counted(member, post, now), early }, now);
}

/** Sends a peer what it lacks, and forgets what everybody has. */
function repair(member: Member, { from, vector, monotonic }: Received<Status>): Plan<Member> {
  const known = { ...member.known, [from]: vector };
  const unstable = member.unstable.filter(({ post }) =>
    member.peers.some((peer) => !counts(known[peer] ?? {}, post)),
  );
  const lacking = unstable
    .filter(({ post, since }) => !counts(vector, post) && monotonic - since >= ON_ITS_WAY)
    .slice(0, MOST);
  const effects = lacking.map(({ post }) => send(from, post));
  if (lacking.length > 0) effects.push(tell("repaired", { to: from, count: lacking.length }));
  return { next: { known, unstable }, effects };
}

/** What a `Post` says, without what the kernel adds when it arrives. */
const postIn = ({ from: _, now: __, monotonic: ___, luck: ____, ...post }: Received<Post>) =>
  post as Post;

type Thought = Stimulus & { readonly question: Post };

const kit = program<Member, typeof notes, ChatMessage>()({
  guards: {
    "has it already": ({ vector, queue, early }, post: Post) =>
      counts(vector, post) || [...queue, ...early].some((each) => isSame(each, post)),
    "may be delivered": (member, post: Post) =>
      !ruleOn(member, HOLD_BACK_QUEUE) || isDeliverable(member.vector, post),
    "queue has room": ({ queue }) => queue.length < MOST,
    "queue is not empty": ({ queue }) => queue.length > 0,
    "one may be delivered": (member) => nextToDeliver(member) !== undefined,
    "nobody has answered": (member, { question }: Thought) => !isAnswered(member, question),
  },
  delays: {
    nextQuestion: ({ knobs, peers }, luck) =>
      knobs["workload"] === "off"
        ? 60 * MINUTE
        : atWorkload(between(luck, 0.5 * SECOND, 2 * peers.length * SECOND), knobs["workload"]),
    nextStatus: () => 2 * SECOND,
  },
});
const { carryOut, change, note, restart } = kit;

const enqueue = change(({ queue }, post: Received<Post>) => ({ queue: [...queue, postIn(post)] }));

export const memberNode = kit.machine({
  id: "member",
  context: ({ input }) => begin(input),
  initial: "ready",
  on: {
    settings: { actions: kit.learnSettings({ workload: ["nextQuestion"] }) },
    Post: [
      { guard: "has it already" },
      { guard: "may be delivered", actions: enqueue },
      {
        guard: "queue has room",
        actions: [
          note("held", ({ vector }, post: Received<Post>) => ({
            ...told(postIn(post)),
            missing: missingFor(vector, post),
          })),
          enqueue,
        ],
      },
    ],
    Status: { actions: carryOut(repair) },
    thinking: {
      guard: "nobody has answered",
      actions: carryOut((member, { question, monotonic }: Thought) =>
        broadcast(member, { text: answerTo(question.text), answers: idOf(question) }, monotonic),
      ),
    },
  },
  after: {
    nextQuestion: { actions: [carryOut(ask), restart("nextQuestion")] },
    nextStatus: {
      actions: [
        kit.send(({ peers, statuses, vector }) => ({
          to: peers[statuses % peers.length]!,
          message: { type: "Status", vector },
        })),
        change(({ statuses }) => ({ statuses: statuses + 1 })),
        restart("nextStatus"),
      ],
    },
  },
  states: {
    ready: { always: { guard: "queue is not empty", target: "holding" } },
    holding: {
      always: { guard: "one may be delivered", target: "ready", actions: carryOut(deliver) },
    },
  },
});
