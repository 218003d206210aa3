/** Collects the facts for the picture of the piggy banks: what each process has applied, and what it's waiting for. */
import {
  defineChecks,
  figureMetric,
  maxLatency,
  numberOf,
  type Illustration,
  type Micros,
  type NodeId,
  type World,
} from "#sdk";
import { compare } from "./clock.ts";
import type { Letter, ProcessMessage, Update } from "./messages.ts";
import { formatDollars, operationOf, valueAfter } from "./operations.ts";
import { contextOrDisk, processesOf } from "./selectors.ts";
import { WAIT_FOR_ALL, type ProcessDisk } from "./state.ts";

export interface Entry extends Update {
  readonly operation: string;
  /** The balance after this update (or its position, in a long run), or null if it hasn't been applied. */
  readonly balance: string | null;
}

export interface Bank {
  readonly id: NodeId;
  readonly isDown: boolean;
  /** The balance, or in a long run, a count such as `144 updates`. */
  readonly balance: string;
  /** How many dollars the balance is above the target, or else above what timestamp order would give. */
  readonly error: number;
  /** The applied updates, followed by the queued ones. */
  readonly entries: readonly Entry[];
  readonly clock: number;
  /** How many updates have been applied, and how many are queued. */
  readonly applied: number;
  readonly waiting: number;
  /** Whether the latest applied updates aren't in timestamp order. It's set only once there's no balance to show. */
  readonly isOutOfOrder: boolean;
}

export interface Queue {
  readonly owner: NodeId;
  /** The owner's updates in timestamp order. */
  readonly entries: readonly Entry[];
  /** Each peer's latest timestamp, and how many of the entries it clears. */
  readonly peers: readonly { readonly id: NodeId; readonly ts: number; readonly clears: number }[];
  /** The peer whose counter and incoming updates are shown too. */
  readonly replier?: NodeId;
}

export interface Banks {
  readonly banks: readonly Bank[];
  readonly hasStamps: boolean;
  /** The messages in flight. An acknowledgment has no operation. */
  readonly mail: readonly {
    readonly id: number;
    readonly operation: string | null;
    readonly ts: number;
  }[];
  readonly queue: Queue | null;
  /** In an exercise with a target, the update that each process has yet to make. */
  readonly planned?: Readonly<Record<NodeId, string>>;
  /** Whether this is the lab's picture, which also shows the clocks. */
  readonly isLab: boolean;
}

/** A message's trip from one process to another. */
interface Flight {
  readonly id: number;
  readonly from: NodeId;
  readonly to: NodeId;
  /** An acknowledgment has no operation. */
  readonly operation: string | null;
  readonly ts: number;
  readonly sent: Micros;
  readonly arrives: Micros;
}

/** One direction of the connection between two processes. */
interface Link {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly delay: Micros;
}

export interface Race {
  readonly banks: readonly Bank[];
  /** The trips of the first updates and their acknowledgments. */
  readonly flights: readonly Flight[];
  /** When each process applied its first updates. */
  readonly applied: readonly {
    readonly id: NodeId;
    readonly origin: NodeId;
    readonly at: Micros;
  }[];
  /** Whether the processes hold updates and sort them. */
  readonly isSorted: boolean;
  /** The length of the timelines, unless a single run needs more. */
  readonly span: Micros;
  /** The average time that a trip takes. */
  readonly delay: Micros;
  /** How long a trip takes on each link. Only the final challenge's picture has these, for drawing the plan. */
  readonly links: readonly Link[] | null;
  /** When every balance has to be final, if there's a limit. */
  readonly deadline: Micros | null;
}

/** The picture has room for this many processes, and for this many updates of each. */
const [PROCESSES, MAX_ENTRIES] = [3, 4];
/** The lab lists only the first queued updates, because those are applied next. */
const MAX_WAITING = 2;

function ordinalOf(n: number): string {
  const isTeen = Math.floor(n / 10) % 10 === 1;
  return `${n}${isTeen ? "th" : (["th", "st", "nd", "rd"][n % 10] ?? "th")}`;
}

function entriesOf(
  { applied = 0, log = [], queue = [] }: Partial<ProcessDisk>,
  maxWaiting?: number,
): Entry[] {
  // A long run keeps only its latest updates, which don't add up to the balance.
  const forgotten = applied - log.length;
  const balanceAfter = (count: number) =>
    forgotten > 0 ? ordinalOf(forgotten + count) : formatDollars(valueAfter(log.slice(0, count)));
  const entries = [...log, ...queue.slice(0, maxWaiting)].map((update, i) => ({
    ts: update.ts,
    origin: update.origin,
    number: update.number,
    operation: operationOf(update),
    balance: i < log.length ? balanceAfter(i + 1) : null,
  }));
  return entries.slice(-MAX_ENTRIES);
}

function queueAt(world: World, owner: NodeId): Queue {
  const disk = contextOrDisk(world.node(owner));
  const entries = entriesOf(disk).toSorted(compare);
  const peers = world.nodes
    .filter(({ spec }) => spec.id !== owner)
    .map(({ spec: { id } }) => {
      const ts = disk.heard?.[id] ?? 0;
      const cleared = entries.filter((entry) => compare({ ts, origin: id }, entry) >= 0);
      return { id, ts, clears: cleared.length };
    });
  return { owner, entries, peers };
}

function pictureOf(
  world: World,
  title: string,
  { owner, isLab = false, target }: { owner?: NodeId; isLab?: boolean; target?: number } = {},
): Illustration<Banks> | null {
  if (world.nodes.length !== PROCESSES) return null;
  const banks = processesOf(world).map((node): Bank => {
    const disk = contextOrDisk(node);
    const { applied = 0, log = [], clock = 0, queue = [] } = disk;
    const isWhole = applied === log.length;
    // A target applies once there's been an update for each process.
    const goal = applied === PROCESSES && target !== undefined ? target : valueAfter(log);
    const expected = target === undefined ? valueAfter(log.toSorted(compare)) : goal;
    return {
      id: node.spec.id,
      isDown: node.status === "crashed",
      balance: isWhole ? formatDollars(valueAfter(log)) : `${applied} updates`,
      error: isWhole ? valueAfter(log) - expected : 0,
      entries: entriesOf(disk, isLab ? MAX_WAITING : undefined),
      clock,
      applied,
      waiting: queue.length,
      isOutOfOrder: !isWhole && log.some((update, i) => i > 0 && compare(log[i - 1]!, update) > 0),
    };
  });
  const mail = [...world.packets.values()].map((packet) => {
    const message = packet.message as ProcessMessage | Letter;
    const operation = message.type === "Multicast" ? operationOf(message.update) : null;
    return { id: packet.id, operation, ts: message.clock };
  });
  const queue = owner === undefined ? null : queueAt(world, owner);
  const hasStamps = isLab || queue !== null || world.settings.rules[WAIT_FOR_ALL] !== false;
  const facts = { banks, mail, hasStamps, queue, isLab };
  return { type: "illustration", name: "lamport-clocks/banks", title, facts };
}

/** Shows each balance, with a receipt that lists its updates. */
export const piggyBanks = figureMetric("banks", (world) =>
  pictureOf(world, "Three copies of one account: do they match?"),
);

/** Shows each balance and each person's one update. Balances that match but miss $320 are wrong too. */
export const turns = figureMetric("turns", (world): Illustration<Banks> | null => {
  const picture = pictureOf(world, "Will every piggy bank reach $320?", { target: 320 });
  if (!picture) return null;
  const planned = picture.facts.banks
    .filter(({ id, entries }) => !entries.some(({ origin }) => origin === id))
    .map(({ id }) => [id, operationOf({ origin: id })] as const);
  return { ...picture, facts: { ...picture.facts, planned: Object.fromEntries(planned) } };
});

/** Shows each balance, and one process's sorted queue. */
export const sortedQueueAt = (id: NodeId) =>
  figureMetric("safe", (world) =>
    pictureOf(world, `When is it safe for ${id} to go on?`, { owner: id }),
  );

/** Shows Quinn's queue, and how Paula stamps her acknowledgment. */
export const acknowledged = figureMetric("acknowledged", (world): Illustration<Banks> | null => {
  const picture = pictureOf(world, "Everyone answers every update", { owner: "q" });
  if (!picture?.facts.queue) return null;
  const queue: Queue = { ...picture.facts.queue, replier: "p" };
  return { ...picture, facts: { ...picture.facts, queue } };
});

export const tube = figureMetric("tube", (world) => {
  const picture = pictureOf(world, "First in, first out");
  return picture && { ...picture, name: "lamport-clocks/tube" };
});

export const labBanks = figureMetric("lab-banks", (world) =>
  pictureOf(world, "Same updates, same order?", { isLab: true }),
);

/** One update from each process makes this many trips, including the acknowledgments. */
const MAX_FLIGHTS = 18;

function newlyApplied(known: Race["applied"], world: World): Race["applied"] {
  return processesOf(world).flatMap((node) => {
    const { id } = node.spec;
    const { log = [] } = contextOrDisk(node);
    const count = known.filter((one) => one.id === id).length;
    return log.slice(count, PROCESSES).map(({ origin }) => ({ id, origin, at: world.time }));
  });
}

function newlySent(known: Race["flights"], { nodes, packets }: World): Race["flights"] {
  return [...packets.values()].flatMap(({ id, sent, arrives, ...packet }) => {
    if (known.some((one) => one.id === id)) return [];
    const message = packet.message as ProcessMessage | Letter;
    const [from, to] = [nodes[packet.from]!.spec.id, nodes[packet.to]!.spec.id];
    const operation = message.type === "Multicast" ? operationOf(message.update) : null;
    return [{ id, from, to, sent, arrives, operation, ts: message.clock }];
  });
}

function linksOf({ nodes, network }: World): Link[] {
  return nodes.flatMap((from) =>
    nodes.flatMap((to) => {
      const link = from === to ? null : network.link(from.index, to.index);
      if (!link) return [];
      return { from: from.spec.id, to: to.spec.id, delay: maxLatency(link.conditions.latency) };
    }),
  );
}

/** Shows when the first updates leave and arrive, next to each balance. With a `target`, matching balances can still be wrong. */
const raceOf = (
  id: string,
  title: string,
  span: Micros,
  goal: { target?: number; deadline?: Micros } = {},
) =>
  defineChecks().defineMetric<Pick<Race, "flights" | "applied">>({
    id,
    current: true,
    start: () => ({ flights: [], applied: [] }),
    // Every step returns a new object, because the picture also depends on the nodes.
    step: ({ flights, applied }, _, world) => ({
      flights: flights.length < MAX_FLIGHTS ? [...flights, ...newlySent(flights, world)] : flights,
      applied:
        applied.length < PROCESSES * PROCESSES
          ? [...applied, ...newlyApplied(applied, world)]
          : applied,
    }),
    read: () => [],
    figure({ flights, applied }, world): Illustration<Race> | null {
      const picture = pictureOf(world, title, goal);
      if (!picture) return null;
      const { banks, hasStamps: isSorted } = picture.facts;
      const delay = numberOf(world.settings.parameters["delay"]);
      const links = goal.target === undefined ? null : linksOf(world);
      const facts = {
        banks,
        flights,
        applied,
        span,
        delay,
        isSorted,
        links,
        deadline: goal.deadline ?? null,
      };
      return { ...picture, name: "lamport-clocks/race", facts };
    },
  });

export const races = [
  raceOf("race", "What happens first?", 1_100_000),
  raceOf("target-banks", "Will every piggy bank reach $310?", 1_400_000, { target: 310 }),
  raceOf("deadline-banks", "Will every piggy bank reach $310 in time?", 1_800_000, {
    target: 310,
    deadline: 2_600_000,
  }),
];
