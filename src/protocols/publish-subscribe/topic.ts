/** Collects the facts for the picture of the topic's logs, its subscribers, and the customers' coupons. */
import {
  defineChecks,
  nodeSelectors,
  numberOf,
  ruleOn,
  type Illustration,
  type Micros,
  type NodeId,
  type World,
} from "#sdk";
import { COMMIT_AFTER, type Consumer } from "./consumer.ts";
import { BROKER, type Entry, type TopicMessage } from "./messages.ts";
import { MAIL, topicIn } from "./metrics.ts";
import { stalledPartitions } from "./rebalance-downtime.ts";
import type { Subscriber } from "./subscriber.ts";
import type { logEvents } from "./text.ts";

/** A group's committed offset in a partition, and the member that owns the partition. */
export interface Flag {
  readonly offset: number;
  readonly owner: NodeId | null;
  readonly generation: number | null;
}

export interface Shelf {
  readonly length: number;
  /** The events around the mailers' flag. */
  readonly entries: readonly Entry[];
  /** The mailers' flag comes first. */
  readonly flags: readonly Flag[];
  readonly isStalled: boolean;
}

/** The events that a mailer fetched last, and its two steps. */
export interface Task {
  readonly name: string;
  readonly isSent: boolean;
  readonly commit: "open" | "saved" | "refused";
}

export interface Reader {
  readonly id: NodeId;
  readonly kind: "mailer" | "stock" | "screen";
  readonly task: Task | null;
  /** The names on the screen, or in the stock count. */
  readonly names: readonly string[];
  /** The recent orders that were published during a screen's latest crash. */
  readonly missed: readonly string[];
  /** The generation in which it got a partition, or null if it has none. */
  readonly generation: number | null;
  readonly isInSetup: boolean;
  /** The broker removes this member at this time, unless it checks in first. */
  readonly expires: Micros | null;
}

export interface Order extends Entry {
  readonly coupons: number;
  readonly placed: Micros;
  readonly served: Micros | null;
  /** The mailer that sent the latest coupon. */
  readonly mailer: NodeId | null;
}

/** A customer's totals since the start of the run. */
export interface Tally {
  readonly orders: number;
  readonly coupons: number;
}

/** Something that a node did to an order, or that interrupted it. */
export interface Milestone {
  readonly node: NodeId;
  readonly kind: "stored" | "fetched" | "sent" | "committed" | "crashed" | "removed";
}

export interface Topic {
  readonly broker: NodeId;
  readonly shelves: readonly Shelf[];
  readonly readers: readonly Reader[];
  readonly orders: readonly (Order & { readonly isSkipped: boolean })[];
  readonly tallies: Readonly<Record<string, Tally>>;
  /** The latest milestones, oldest first. Only the scene about the two steps collects them. */
  readonly milestones: readonly Milestone[];
  readonly batch: number;
  readonly sessionTimeout: Micros;
  readonly commitsFirst: boolean;
  /** The extra detail that the scene is about. The lab shows both lag and stalls. */
  readonly focus: "fan-out" | "group" | "steps" | "generations" | "lag" | "stalls" | "lab" | null;
}

interface History extends Pick<Topic, "tallies" | "milestones"> {
  readonly orders: readonly Order[];
  readonly tasks: Readonly<Record<NodeId, Task | null>>;
  readonly counted: readonly string[];
  /** When each node last crashed, and when it last restarted. */
  readonly crashed: Readonly<Record<NodeId, Micros>>;
  readonly restarted: Readonly<Record<NodeId, Micros>>;
}

const [MAX_SHELVES, MAX_READERS, MAX_ORDERS, MAX_ENTRIES] = [3, 3, 4, 6];
const LAB_READERS = 5;
const MAX_MILESTONES = 7;
/** The lab and the rush remember this many orders, because a coupon can come much later. */
const LONG_MEMORY = 24;

const consumers = nodeSelectors<Consumer>("consumer");
const screens = nodeSelectors<Subscriber>("subscriber");

function withTask(state: History, id: NodeId, change: Partial<Task>): History {
  const task = state.tasks[id];
  return task ? { ...state, tasks: { ...state.tasks, [id]: { ...task, ...change } } } : state;
}

function addToTally({ tallies }: History, key: string, field: keyof Tally): Topic["tallies"] {
  const tally = tallies[key] ?? { orders: 0, coupons: 0 };
  return { ...tallies, [key]: { ...tally, [field]: tally[field] + 1 } };
}

/** Returns the logs, each with up to `spare` empty slots at its end. */
function shelvesIn(world: World, spare: number): Shelf[] {
  const { logs, groups } = topicIn(world);
  const stalled = stalledPartitions(world);
  return logs.slice(0, MAX_SHELVES).map((log, p) => {
    const flags = Object.values(groups).map(({ committed, owners }) => ({
      offset: committed[p]!,
      owner: owners[p]?.id ?? null,
      generation: owners[p]?.since ?? null,
    }));
    const first = Math.max(0, Math.min(flags[0]!.offset - 1, log.length - MAX_ENTRIES + spare));
    return {
      length: log.length,
      entries: log.slice(first, first + MAX_ENTRIES),
      flags,
      isStalled: stalled[p]!,
    };
  });
}

/** Returns the event that a mailer is working on, or else the last one that it finished since it started. */
function currentTask(mailer: Consumer | null | undefined): Task | null {
  const entry = mailer?.batch[0] ?? mailer?.recent.at(-1);
  return entry ? { name: entry.key, isSent: mailer!.batch.length === 0, commit: "open" } : null;
}

function readersIn(world: World, history: History, isLab: boolean): Reader[] {
  const { tasks, counted, orders, crashed, restarted } = history;
  const most = isLab ? Infinity : MAX_READERS;
  // The screen gets a place only if the consumers leave one free.
  const nodes = [...screens.all(world), ...consumers.all(world).slice(0, most)].slice(-most);
  return nodes.map((node): Reader => {
    const { id, kind, config } = node.spec;
    const claims = consumers.getContext(node)?.claims ?? [];
    const shown = screens.getContext(node)?.recent.map(({ key }) => key) ?? [];
    const missed = orders.filter(
      ({ placed }) => placed >= (crashed[id] ?? Infinity) && placed < (restarted[id] ?? 0),
    );
    return {
      id,
      kind: kind === "subscriber" ? "screen" : config === MAIL ? "mailer" : "stock",
      task: isLab ? currentTask(consumers.getContext(node)) : (tasks[id] ?? null),
      names: kind === "subscriber" ? shown : counted,
      missed: kind === "subscriber" ? missed.map(({ key }) => key) : [],
      generation: claims[0]?.since ?? null,
      expires: world.node(BROKER).timers.find((timer) => timer.id === id)?.time ?? null,
      isInSetup: claims.length > 0 && claims.every(({ ready }) => !ready),
    };
  });
}

/** Whether the group has committed past an order that no mailer has served or still holds. */
function isSkipped({ coupons, partition, offset, op }: Order, world: World): boolean {
  if (coupons > 0 || topicIn(world).groups[MAIL]!.committed[partition]! <= offset) return false;
  return !consumers
    .all(world)
    .some((node) => consumers.getContext(node)?.batch.some((one) => one.op === op));
}

/** Returns the latest orders, but keeps up to two older ones that went wrong. */
function ordersIn(world: World, { orders }: History, focus: Topic["focus"]): Topic["orders"] {
  // In the scene about a takeover, an event isn't skipped until the next owner starts reading.
  const undecided = focus === "steps" ? stalledPartitions(world) : [];
  const all = orders.map((order) => ({
    ...order,
    isSkipped: !undecided[order.partition] && isSkipped(order, world),
  }));
  const wrong = all.filter((order) => order.isSkipped || order.coupons > 1).slice(-2);
  const others = all.filter((order) => !wrong.includes(order)).slice(wrong.length - MAX_ORDERS);
  return all.filter((order) => wrong.includes(order) || others.includes(order));
}

/** Returns the oldest unserved order of each customer at the front of the line, or the latest orders if no one is waiting. */
function longestWaits({ orders }: History): Topic["orders"] {
  const waiting = orders.filter(({ coupons }) => coupons === 0);
  return (waiting.length > 0 ? waiting : orders.slice(-MAX_ORDERS))
    .filter(({ key }, i, all) => all.findIndex((one) => one.key === key) === i)
    .slice(0, MAX_ORDERS)
    .map((order) => ({ ...order, isSkipped: false }));
}

/** Creates a picture of the topic. The lab's picture is null if it would have to leave out a partition or a subscriber. */
export function topic(id: string, title: string, focus: Topic["focus"] = null) {
  const note = (state: History, node: NodeId, kind: Milestone["kind"]): History =>
    focus === "steps"
      ? { ...state, milestones: [...state.milestones, { node, kind }].slice(-MAX_MILESTONES) }
      : state;
  return defineChecks<typeof logEvents, TopicMessage>().defineMetric<History>({
    id,
    current: true,
    start: () => ({
      orders: [],
      tallies: {},
      tasks: {},
      counted: [],
      crashed: {},
      restarted: {},
      milestones: [],
    }),
    on: {
      crash: (state, { node, time }) => ({
        ...note(state, node, "crashed"),
        crashed: { ...state.crashed, [node]: time },
      }),
      restart: (state, { node, time }) => ({
        ...state,
        tasks: { ...state.tasks, [node]: null },
        restarted: { ...state.restarted, [node]: time },
      }),
      deliver: {
        CommitReply: (state, { ok }, { node }) =>
          withTask(state, node, { commit: ok ? "saved" : "refused" }),
        Records(state, { entries }, { node }) {
          const name = entries.length > 1 ? "batch" : entries[0]!.key;
          return {
            ...note(state, node, "fetched"),
            tasks: { ...state.tasks, [node]: { name, isSent: false, commit: "open" } },
          };
        },
      },
      log: {
        committed: (state, { member }) => note(state, member, "committed"),
        removed: (state, { member }) => note(state, member, "removed"),
        appended: (state, entry, { node, time }) => ({
          ...note(state, node, "stored"),
          tallies: addToTally(state, entry.key, "orders"),
          orders: [
            ...state.orders.slice(
              1 - (focus === "lab" || focus === "lag" ? LONG_MEMORY : MAX_ORDERS),
            ),
            { ...entry, coupons: 0, placed: time, served: null, mailer: null },
          ],
        }),
        processed(state, { group, op, key }, { node, time }) {
          if (group !== MAIL)
            return { ...state, counted: [...state.counted, key].slice(-MAX_ORDERS) };
          const orders = state.orders.map((one) =>
            one.op === op
              ? { ...one, coupons: one.coupons + 1, served: one.served ?? time, mailer: node }
              : one,
          );
          const tallies = addToTally(state, key, "coupons");
          return withTask({ ...note(state, node, "sent"), orders, tallies }, node, {
            isSent: true,
          });
        },
      },
    },
    // Any event can change the picture, and a new state makes the page redraw it.
    step: (state, { events }) => (events.length > 0 ? { ...state } : state),
    read: () => [],
    figure(history, world): Illustration<Topic> | null {
      const readers = readersIn(world, history, focus === "lab");
      const fits = readers.length <= LAB_READERS && topicIn(world).logs.length <= MAX_SHELVES;
      if (focus === "lab" && !fits) return null;
      return {
        type: "illustration",
        name: focus === "steps" ? "publish-subscribe/tracking" : "publish-subscribe/topic",
        title,
        facts: {
          broker: BROKER,
          shelves: shelvesIn(world, focus === "stalls" ? 1 : 2),
          readers,
          orders: focus === "lag" ? longestWaits(history) : ordersIn(world, history, focus),
          tallies: history.tallies,
          milestones: history.milestones,
          batch: numberOf(world.settings.parameters["batch"]),
          sessionTimeout: numberOf(world.settings.parameters["session"]),
          commitsFirst: !ruleOn(world.settings, COMMIT_AFTER),
          focus,
        },
      };
    },
  });
}
