/** Collects the facts for the space-time pictures: the events, the plain messages, and the paths that they form. */
import {
  defineChecks,
  fixedPicture,
  SECOND,
  type Illustration,
  type Micros,
  type NodeId,
  type World,
} from "#sdk";
import { compare } from "./clock.ts";
import type { Letter } from "./messages.ts";
import type { logEvents, Receipt } from "./text.ts";

export interface Stone {
  readonly node: NodeId;
  readonly time: Micros;
  readonly stamp: number;
  /** The indexes of the events directly before this one: on its own process, and at a message's sender. */
  readonly previous: number | null;
  readonly send: number | null;
  /** The number of events on the longest path that ends here. */
  readonly depth: number;
  /** Whether this is an event of the first process, or a path leads here from one. */
  readonly knowsSecret: boolean;
}

export interface Post {
  readonly id: number;
  /** The index of the send event. */
  readonly send: number;
  readonly to: NodeId;
  readonly arrives: Micros;
  readonly lostAt: Micros | null;
}

interface History {
  readonly stones: readonly Stone[];
  readonly posts: readonly Post[];
  /** The ID of the latest message to be delivered. */
  readonly delivered: number;
}

/** What a picture is about: what it writes on the events, and whether it traces a path. */
interface Topic {
  readonly labels: "clocks" | "letters" | "secret" | "stamps" | "both";
  readonly tracesPath?: true;
  /** Whether the messages are a question and its answer, which the picture sorts by their labels. */
  readonly isChat?: true;
  /** Whether a student sees only the events, without the messages between them. */
  readonly hidesArrows?: true;
  /** Whether the learner can pick an event to see its past and its future. */
  readonly isPickable?: true;
  /** An exercise asks for an event like this one. */
  readonly target?: Pick<Stone, "node" | "stamp" | "time"> & { readonly isReceive: boolean };
}

export interface Trails extends Omit<History, "delivered">, Topic {
  /** The processes, and how far ahead each one's wall clock is. */
  readonly people: readonly { readonly id: NodeId; readonly offset: Micros }[];
  readonly until: Micros;
  /** The indexes of the events on the longest path to the latest receive. */
  readonly path: readonly number[];
}

export interface Lineup extends Pick<Trails, "stones" | "path"> {
  readonly isTotal: boolean;
  /** The indexes of the events that have a place in line, from the front. */
  readonly line: readonly number[];
}

const [PROCESSES, MAX_STONES] = [3, 24];
const KEEPER_OF_SECRET = "p";

type Moment = Pick<Stone, "node" | "time">;

function add(history: History, { node, time }: Moment, stamp: number, send: number | null = null) {
  const { stones } = history;
  if (stones.length >= MAX_STONES) return history;
  const last = stones.findLastIndex((stone) => stone.node === node);
  const causes = [last, send ?? -1].flatMap((i) => stones[i] ?? []);
  const stone: Stone = {
    node,
    time,
    stamp,
    previous: last < 0 ? null : last,
    send,
    depth: 1 + Math.max(0, ...causes.map(({ depth }) => depth)),
    knowsSecret: node === KEEPER_OF_SECRET || causes.some(({ knowsSecret }) => knowsSecret),
  };
  return { ...history, stones: [...stones, stone] };
}

function receive(history: History, { clock }: Receipt, moment: Moment): History {
  const post = history.posts.find(({ id }) => id === history.delivered);
  return post ? add(history, moment, clock, post.send) : history;
}

function pathOf(stones: readonly Stone[]): number[] {
  const end = stones.findLastIndex(({ send }) => send !== null);
  if (end < 0) return [];
  const causesOf = (i: number) => [stones[i]!.send, stones[i]!.previous].filter((k) => k !== null);
  const pathTo = (i: number): number[] => {
    const cause = causesOf(i).find((k) => stones[k]!.depth === stones[i]!.depth - 1);
    return cause === undefined ? [i] : [...pathTo(cause), i];
  };
  return pathTo(end);
}

/** Creates a metric that records a run's first events and draws them. */
const recorded = (
  id: string,
  figure: (history: History, world: World) => Illustration<Trails | Lineup> | null,
) =>
  defineChecks<typeof logEvents, Letter>().defineMetric<History>({
    id,
    current: true,
    start: () => ({ stones: [], posts: [], delivered: 0 }),
    on: {
      send: {
        Letter(history, { clock }, event) {
          const send = history.stones.length;
          if (send >= MAX_STONES) return history;
          const { message, peer: to, data } = event;
          const post = { id: message, send, to, arrives: data.arrives, lostAt: null };
          return { ...add(history, event, clock), posts: [...history.posts, post] };
        },
      },
      deliver: (history, { message }) =>
        history.posts.length === 0 ? history : { ...history, delivered: message },
      drop: {
        Letter: (history, _, { message, time }) => ({
          ...history,
          posts: history.posts.map((one) => (one.id === message ? { ...one, lostAt: time } : one)),
        }),
      },
      log: {
        local: (history, { clock }, event) => add(history, event, clock),
        merged: receive,
        ticked: receive,
      },
    },
    read: () => [],
    figure,
  });

const keyOf = ({ stamp, node }: Stone) => ({ ts: stamp, origin: node });

const lineup = (id: string, title: string, isTotal: boolean) =>
  recorded(id, ({ stones }) => {
    const path = pathOf(stones);
    const line = isTotal
      ? [...stones.keys()].toSorted((a, b) => compare(keyOf(stones[a]!), keyOf(stones[b]!)))
      : path;
    return {
      type: "illustration",
      name: "lamport-clocks/lineup",
      title,
      facts: { stones, path, line, isTotal },
    };
  });

/** Returns a picture of a run's first `seconds`, which zooms out if the run goes on. */
const trails = (
  id: string,
  title: string,
  seconds: number,
  topic: Topic,
  name = "lamport-clocks/trails",
) =>
  recorded(id, ({ stones, posts }, { nodes }) => {
    if (nodes.length !== PROCESSES) return null;
    const people = nodes.map(({ spec, clock }) => ({ id: spec.id, offset: clock.set }));
    const until = seconds * SECOND;
    const facts = { ...topic, path: pathOf(stones), stones, posts, people, until };
    return { type: "illustration", name, title, facts };
  });

const EVENTS = "Stones are events, and arrows are messages";
const COUNTS = "Each stone shows its timestamp";

export const trailPictures = [
  lineup("partial", "A partial order", false),
  lineup("total", "A total order", true),
  trails("watches", "Can clocks tell what came first?", 1.36, { labels: "clocks", isChat: true }),
  trails("letters", EVENTS, 1.5, { labels: "letters" }),
  trails("path", "Is there a path?", 1.5, { labels: "letters", tracesPath: true }),
  trails("relatives", "Click any stone", 1.5, { labels: "letters", isPickable: true }),
  trails("secret", "Who knows about the party?", 2, { labels: "secret" }, "lamport-clocks/secret"),
  trails("counting", COUNTS, 1.3, { labels: "stamps" }),
  trails("numbers", "What do the numbers alone tell you?", 1.3, {
    labels: "stamps",
    hidesArrows: true,
  }),
  trails("long-count", COUNTS, 2.6, { labels: "stamps" }),
  trails("counted-path", "Can counters tell what came first?", 1.3, {
    labels: "stamps",
    tracesPath: true,
    isChat: true,
  }),
  fixedPicture("sketch", { name: "lamport-clocks/sketch", title: "Give r a 2 and p a 4" }),
  trails("exam", "Fill in the timestamps", 2.1, { labels: "both" }, "lamport-clocks/exam"),
  trails("longest", "The longest path", 2.1, { labels: "both", tracesPath: true }),
  trails("nine", "Can r get a 9?", 1.95, {
    labels: "stamps",
    target: { node: "r", stamp: 9, isReceive: false, time: 1_850_000 },
  }),
  trails(
    "eight",
    "Can p get an 8?",
    2.1,
    {
      labels: "stamps",
      tracesPath: true,
      target: { node: "p", stamp: 8, isReceive: true, time: 2_000_000 },
    },
    "lamport-clocks/extra",
  ),
];
