/** Shows each member's chat, and compares how often an answer overtakes its question with the formula. */
import {
  commonLatency,
  computedValue,
  defineChecks,
  errorCount,
  exp,
  faultAtStart,
  figureMetric,
  formulaNote,
  nodeSelectors,
  percentValue,
  plural,
  ruleOn,
  SECOND,
  slidingWindow,
  totalsAt,
  withSample,
  type SlidingWindow,
  valueColor,
  wipeFault,
  withFirstFault,
  type Illustration,
  type Micros,
  type NodeId,
  type TableCell,
  type World,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { counts, idOf, isSame, formatStamp, type PostId } from "./post.ts";
import { MEMBER, MIN_RESEND_AGE, thinkTime, type ChatMessage, type Member } from "./machine.ts";
import { HOLD_BACK_QUEUE } from "./rules.ts";

const members = nodeSelectors<Member>(MEMBER);

export const chats = figureMetric("chats", (world) => ({
  type: "table",
  title: "Chats, oldest first (dashed: held back)",
  rows: members.all(world).map((node) => {
    const { chat = [], queue = [], vector } = members.contextOrDisk(node);
    const cells: TableCell[] = [
      ...chat.map((post) => ({ text: post.text, epoch: valueColor(post.text) })),
      ...queue
        .slice(0, 2)
        .map(({ text }) => ({ text, epoch: valueColor(text), state: "open" as const })),
    ];
    return { label: node.spec.id, cells, note: vector ? formatStamp(vector) : "down" };
  }),
}));

/** Where a race ends: when a message is received, or when it is delivered. */
type Goal = "received" | "delivered";

/** A race between a question and its first answer, to each member who wrote neither. */
interface Race extends Readonly<Record<Goal, Readonly<Record<NodeId, "question" | "decided">>>> {
  readonly question: PostId;
  readonly answer?: PostId;
}

/** The number of finished races, and how many of them the answer won. */
interface Score {
  readonly races: number;
  readonly overtaken: number;
}

interface Overtaking extends Readonly<Record<Goal, Score>> {
  readonly open: readonly Race[];
  /** The number of answered questions. */
  readonly questions: number;
  /** When the latest race was decided. */
  readonly decidedAt: Micros | null;
  /** The first fault since counting began. */
  readonly fault: string | null;
}

/** An undecided race is dropped after this many newer questions. */
const WATCHED = 16;
const NO_RACES: Score = { races: 0, overtaken: 0 };
const INITIAL: Overtaking = {
  open: [],
  questions: 0,
  decidedAt: null,
  fault: null,
  received: NO_RACES,
  delivered: NO_RACES,
};

const updateRace = ({ open }: Overtaking, race: Race, change: Partial<Race>) =>
  open.map((other) => (other === race ? { ...race, ...change } : other));

/** Records an arrival. A race counts once the answer arrives, which excludes the answer's author. */
function recordArrival(
  state: Overtaking,
  goal: Goal,
  post: PostId,
  { node, time }: { readonly node: NodeId; readonly time: Micros },
): Overtaking {
  const race = state.open.find(
    (entry) => isSame(post, entry.question) || isSame(post, entry.answer),
  );
  if (!race || node === race.question.sender || race[goal][node] === "decided") return state;
  const isQuestion = isSame(post, race.question);
  const arrivals = { ...race[goal], [node]: isQuestion ? "question" : "decided" };
  const open = updateRace(state, race, { [goal]: arrivals });
  if (isQuestion) return { ...state, open };
  const { races, overtaken } = state[goal];
  const won = race[goal][node] === undefined;
  return {
    ...state,
    open,
    decidedAt: time,
    [goal]: { races: races + 1, overtaken: overtaken + Number(won) },
  };
}

/**
 * Returns the probability that the answer is received first, or null unless all delays are identical and
 * exponential.
 *
 * Exponential delays are memoryless, so once the answer is past the fixed part of its delay, it has an even chance
 * against a question that's still in flight. The question is still in flight to every other member when the first
 * reader gets it, and to half of them when a particular friend does.
 */
function overtakeProbability({ network, settings }: World): number | null {
  const delay = commonLatency(network);
  if (delay?.type !== "exponential") return null;
  const atOnce = settings.parameters["answers"] === "friend" ? 1 / 4 : 1 / 2;
  return atOnce * exp(-(thinkTime(settings) + delay.floor) / delay.mean);
}

/** Names the assumption of {@link overtakeProbability} that fails, or returns null. */
function formulaFault({ fault }: Overtaking, world: World): string | null {
  const { network, settings } = world;
  if (ruleOn(settings, HOLD_BACK_QUEUE))
    return "it’s for a group without the hold-back queue, which can delay a question’s delivery";
  if (settings.parameters["answers"] === "nobody") return "nobody answers";
  const delay = commonLatency(network);
  if (delay?.type !== "exponential") return "the links don’t all have the same exponential delay";
  if (delay.floor + 3 * delay.mean > MIN_RESEND_AGE)
    return "messages are so slow that many are resent";
  if ([...network.directions()].some((link) => network.link(...link)!.conditions.order === "fifo"))
    return "a FIFO link makes messages wait for each other";
  return fault ?? wipeFault(world);
}

const percent = (part: number): string => `${(100 * part).toFixed(1)}%`;

export const overtaking = defineChecks<typeof logEvents, ChatMessage>().defineMetric<Overtaking>({
  id: "overtaking",
  start: () => INITIAL,
  on: {
    // Counts from earlier settings don't apply to the new ones.
    intervention: (state, { data: { what } }, world) =>
      ["set", "rule", "latency", "order"].includes(what.type)
        ? { ...INITIAL, fault: faultAtStart(world) }
        : state,
    deliver: { Post: (state, post, event) => recordArrival(state, "received", post, event) },
    log: {
      delivered: (state, post, event) => recordArrival(state, "delivered", post, event),
      posted(state, post) {
        if (!post.answers) {
          const race = { question: idOf(post), received: {}, delivered: {} };
          return { ...state, open: [...state.open, race].slice(-WATCHED) };
        }
        const race = state.open.find(({ question }) => isSame(question, post.answers));
        if (!race || race.answer) return state;
        const open = updateRace(state, race, { answer: idOf(post) });
        return { ...state, open, questions: state.questions + 1 };
      },
    },
  },
  step: withFirstFault,
  measuredAt: ({ decidedAt }) => decidedAt,
  staleAfter: 15 * SECOND,
  read(state, world) {
    const { received, delivered } = state;
    const probability = overtakeProbability(world);
    const computed = probability && Math.round(100 * probability);
    return [
      percentValue("received", "answer received first", received.overtaken, received.races),
      computedValue("computed", "computed", computed, formulaFault(state, world), { unit: "%" }),
      percentValue("delivered", "answer delivered first", delivered.overtaken, delivered.races),
      errorCount("misordered", "answers shown before their question", delivered.overtaken),
    ];
  },
  figure(state, world) {
    if (state.delivered.races === 0) return null;
    const goals = ["received", "delivered"] as const;
    const fault = formulaFault(state, world);
    const probability = fault === null ? overtakeProbability(world) : null;
    const isCausal = ruleOn(world.settings, HOLD_BACK_QUEUE) && wipeFault(world) === null;
    const computed = [probability, isCausal ? 0 : probability];
    return {
      type: "table",
      title: `${plural(state.questions, "{n} question", "{n} questions")}: how often the answer came first`,
      columns: goals,
      ...(fault !== null && { note: formulaNote(fault) }),
      rows: [
        {
          label: "measured",
          cells: goals.map((goal) => ({
            text: percent(state[goal].overtaken / Math.max(1, state[goal].races)),
            tone: "leader",
          })),
        },
        {
          label: "computed",
          cells: computed.map((value) => (value === null ? null : { text: percent(value) })),
        },
      ],
    };
  },
});

export interface Races {
  /** The fraction of the races in which a member saw the answer before its question. */
  readonly overtaken: number;
}

export const races: typeof overtaking = {
  ...overtaking,
  id: "races",
  read: () => [],
  figure({ delivered: { races: all, overtaken } }): Illustration<Races> | null {
    if (all === 0) return null;
    return {
      type: "illustration",
      name: "causal-broadcast/readers",
      title: "What the readers saw",
      facts: { overtaken: overtaken / all },
    };
  },
};

interface Deliveries {
  /** The latest messages, and when each was posted. */
  readonly posts: readonly (PostId & { readonly time: Micros })[];
  readonly early: SlidingWindow;
}

const MAX_POSTS = 128;
/** Without faults, a message reaches everyone well within this time. */
const OVERDUE_AFTER = 3 * SECOND;

/** Counts the recent deliveries that came before a cause, and the running members that lack an overdue message. */
export const deliveries = defineChecks<typeof logEvents>().defineMetric<Deliveries>({
  id: "deliveries",
  start: () => ({ posts: [], early: slidingWindow(5 * SECOND) }),
  on: {
    log: {
      posted: (state, post, { time }) => ({
        ...state,
        posts: [...state.posts.slice(1 - MAX_POSTS), { ...idOf(post), time }],
      }),
      delivered: (state, post, { node, time }, world) =>
        members.getContext(world.node(node))?.early.some((other) => isSame(post, other))
          ? { ...state, early: withSample(state.early, time) }
          : state,
    },
  },
  read({ posts, early }, world) {
    const overdue = posts.filter(({ time }) => world.time - time > OVERDUE_AFTER);
    const behind = members.all(world).filter((node) => {
      const member = members.getContext(node);
      return member && overdue.some((post) => !counts(member.vector, post));
    });
    return [
      errorCount("early", "recently out of order", totalsAt(early, world.time).count),
      errorCount("behind", "members missing messages", behind.length),
    ];
  },
});
