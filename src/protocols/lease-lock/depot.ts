/** The facts for the pictures of the bus stop, its clocks, its delays, and the gap between a check and a write. */
import {
  defineChecks,
  maxLatency,
  nodeSelectors,
  parseDuration,
  readMonotonic,
  SECOND,
  type Illustration,
  type Micros,
  type NodeId,
  type NodeState,
  type World,
} from "#sdk";
import type { HolderContext } from "./holder-state.ts";
import { FENCING_TOKEN } from "./rules.ts";
import { HOLDER, lockNode, serviceOf, STORAGE } from "./selectors.ts";
import { expires, type ServiceDisk } from "./service-state.ts";
import type { StorageContext } from "./storage-state.ts";
import type { logEvents, Served } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents>();
const storages = nodeSelectors<StorageContext>(STORAGE);
const holders = nodeSelectors<HolderContext>(HOLDER);

/** A lease on one node's clock, which runs at `rate` times the real speed. `left` is in its µs, at the time `since`. */
export interface Countdown {
  readonly left: Micros;
  readonly since: Micros;
  readonly span: Micros;
  readonly rate: number;
}

const leaseIn = ({ settings }: World): Micros => parseDuration(settings.parameters["lease"]!)!;

const rateOf = ({ clock }: NodeState, time: Micros): number =>
  (readMonotonic(clock, time + SECOND) - readMonotonic(clock, time)) / SECOND;

function countdownOf(node: NodeState, until: Micros, world: World): Countdown {
  const { time } = world;
  return {
    left: until - readMonotonic(node.clock, time),
    since: time,
    span: leaseIn(world),
    rate: rateOf(node, time),
  };
}

export interface Rider {
  readonly id: NodeId;
  readonly status: NodeState["status"];
  /** The token of the lock that the client believes it holds. */
  readonly token: number | null;
  readonly countdown: Countdown | null;
  /** The seat on the client's latest ticket. */
  readonly seat: number | null;
}

/** The storage's latest decision. `newest` is the highest token that it had seen before. */
export interface Check {
  readonly client: NodeId;
  readonly token: number;
  readonly newest: number;
  readonly isAccepted: boolean;
  readonly time: Micros;
}

/** What the storage has done, and the faults that explain it. */
interface Sales {
  readonly check: Check | null;
  /** The latest accepted writes, and the number of all of them. A write of n takes seat n. */
  readonly tickets: readonly { readonly client: NodeId; readonly seat: number }[];
  readonly writes: number;
  /** Each client's latest pause. It has no end while it lasts. */
  readonly pauses: Readonly<Record<NodeId, { readonly from: Micros; readonly to: Micros | null }>>;
  readonly hasServiceRestarted: boolean;
  /** Why each client's latest failed turn ended. */
  readonly failures: Readonly<Record<NodeId, "rejected" | "out of time">>;
  /** When the first lease began, and what became of the first client's first write. */
  readonly granted: Micros | null;
  readonly firstWrite: Check | null;
  /** How and when the first lease ended. */
  readonly ending: "expired" | "released" | null;
  readonly ended: Micros | null;
}

const NO_SALES: Sales = {
  check: null,
  tickets: [],
  writes: 0,
  pauses: {},
  hasServiceRestarted: false,
  failures: {},
  granted: null,
  firstWrite: null,
  ending: null,
  ended: null,
};
const MAX_TICKETS = 60;

export interface Service {
  readonly isDown: boolean;
  readonly holder: NodeId | null;
  readonly token: number | null;
  readonly next: number | null;
  /** The last token on its disk, which is where it resumes counting after a crash. */
  readonly savedToken: number;
  readonly countdown: Countdown | null;
}

export interface Depot extends Sales {
  readonly service: Service;
  readonly riders: readonly Rider[];
  /** The stored count. */
  readonly sold: number;
  readonly hasTokens: boolean;
  /** The highest token that the storage has seen, or null if it doesn't check tokens. */
  readonly fence: number | null;
  readonly isLab: boolean;
}

function serviceIn(world: World): Service {
  const service = serviceOf(world);
  const lease = service?.lease ?? null;
  return {
    isDown: service === null,
    holder: lease?.client ?? null,
    token: lease?.token ?? null,
    next: service && service.lastToken + 1,
    savedToken: (lockNode(world).disk as ServiceDisk).lastToken ?? 0,
    countdown:
      service && lease && expires(service)
        ? countdownOf(lockNode(world), lease.expires, world)
        : null,
  };
}

function depotIn(
  world: World,
  count: number,
  sales: Sales,
  isLab = false,
  keepsFence = false,
): Depot {
  const { value = 0, newest = 0 } = storages.contextOrDisk(storages.one(world));
  const riders = holders
    .all(world)
    .slice(0, count)
    .map((node): Rider => {
      const { token = null, until = null } = holders.getContext(node) ?? {};
      return {
        id: node.spec.id,
        status: node.status,
        token,
        countdown: token === null || until === null ? null : countdownOf(node, until, world),
        seat: sales.tickets.findLast(({ client }) => client === node.spec.id)?.seat ?? null,
      };
    });
  return {
    service: serviceIn(world),
    riders,
    sold: value,
    ...sales,
    hasTokens: world.settings.parameters["tokens"] !== "hidden",
    fence: world.settings.rules[FENCING_TOKEN] === false && !keepsFence ? null : newest,
    isLab,
  };
}

const decide =
  (isAccepted: boolean) =>
  (
    sales: Sales,
    { client, token, newest }: Served,
    { time }: { readonly time: Micros },
  ): Sales => ({
    ...sales,
    check: { client, token, newest, isAccepted, time },
  });

const fail =
  (reason: Sales["failures"][NodeId]) =>
  (sales: Sales, _: unknown, { node }: { readonly node: NodeId }): Sales => ({
    ...sales,
    failures: { ...sales.failures, [node]: reason },
  });

const endBy =
  (ending: Sales["ending"]) =>
  (sales: Sales, _: unknown, { time }: { readonly time: Micros }): Sales =>
    sales.ending === null ? { ...sales, ending, ended: time } : sales;

/** Remembers the storage's latest decision, if it's about the first client's first write. */
function withFirstWrite(sales: Sales, world: World): Sales {
  const isFirst = !sales.firstWrite && sales.check?.client === holders.names(world)[0];
  return isFirst ? { ...sales, firstWrite: sales.check } : sales;
}

/** With `keepsFence`, the fence stays even if the storage ignores it, as it does after a wrong choice. */
const depotOf = (id: string, riders: number, { isLab = false, keepsFence = false } = {}) =>
  defineMetric<Sales>({
    id,
    start: () => NO_SALES,
    on: {
      intervention(sales, { time, data: { what } }) {
        if (what.type === "restart" && what.node === "lock")
          return { ...sales, hasServiceRestarted: true };
        if (what.type !== "pause" && what.type !== "resume") return sales;
        const from = what.type === "pause" ? time : (sales.pauses[what.node]?.from ?? time);
        const pause = { from, to: what.type === "pause" ? null : time };
        return { ...sales, pauses: { ...sales.pauses, [what.node]: pause } };
      },
      log: {
        granted: (sales, _, { time }) => ({ ...sales, granted: sales.granted ?? time }),
        expired: endBy("expired"),
        released: endBy("released"),
        fenced: fail("rejected"),
        "lease-over": fail("out of time"),
        read: decide(true),
        refused: (sales, request, event, world) =>
          withFirstWrite(decide(false)(sales, request, event), world),
        wrote: (sales, write, event, world) => ({
          ...withFirstWrite(decide(true)(sales, write, event), world),
          tickets: [...sales.tickets, { client: write.client, seat: write.value! }].slice(
            -MAX_TICKETS,
          ),
          writes: sales.writes + 1,
        }),
      },
    },
    read: () => [],
    figure: (sales, world): Illustration<Depot> => ({
      type: "illustration",
      name: "lock-lease/depot",
      title: isLab ? "The night bus (latest seats)" : "The night bus",
      facts: depotIn(world, riders, sales, isLab, keepsFence),
    }),
  });

export interface Clocks extends Depot {
  /** How fast the lock service's clock and the first client's clock run. */
  readonly rates: readonly [service: number, rider: number];
}

const clocks: ReturnType<typeof depotOf> = {
  ...depotOf("stopwatches", 2),
  figure: (sales, world): Illustration<Clocks> => ({
    type: "illustration",
    name: "lock-lease/clocks",
    title: "alice’s lease on two clocks",
    facts: {
      ...depotIn(world, 2, sales),
      rates: [rateOf(lockNode(world), world.time), rateOf(holders.all(world)[0]!, world.time)],
    },
  }),
};

export interface Delays extends Depot {
  /** How long each rider's messages take to reach the storage. */
  readonly latencies: readonly Micros[];
  readonly lease: Micros;
}

const delays: ReturnType<typeof depotOf> = {
  ...depotOf("delays", 2),
  figure(sales, world): Illustration<Delays> {
    const depot = depotIn(world, 2, sales);
    const latencies = depot.riders.map(({ id }) => {
      const link = world.network.link(world.node(id).index, storages.one(world).index)!;
      return maxLatency(link.conditions.latency);
    });
    return {
      type: "illustration",
      name: "lock-lease/delays",
      title: "The way to the bus",
      facts: { ...depot, latencies, lease: leaseIn(world) },
    };
  },
};

export interface Freeze extends Depot {
  readonly lease: Micros;
}

const freeze: ReturnType<typeof depotOf> = {
  ...depotOf("freeze", 2),
  figure: (sales, world): Illustration<Freeze> => ({
    type: "illustration",
    name: "lock-lease/freeze",
    title: "Does the lease outlast the pause?",
    facts: { ...depotIn(world, 2, sales), lease: leaseIn(world) },
  }),
};

/** The first turn's milestones, in simulated µs. Each is null until it happens. */
interface Milestones {
  readonly client: NodeId | null;
  readonly granted: Micros | null;
  readonly checked: Micros | null;
  /** When the lease expired or was released. */
  readonly ended: Micros | null;
  readonly paused: Micros | null;
  readonly resumed: Micros | null;
  readonly arrived: Micros | null;
  readonly isAccepted: boolean;
}

export interface Gap extends Milestones {
  readonly lease: Micros;
}

const land =
  (isAccepted: boolean) =>
  (gap: Milestones, { client }: Served, { time }: { readonly time: Micros }): Milestones =>
    client === gap.client && gap.arrived === null ? { ...gap, arrived: time, isAccepted } : gap;
const end = (gap: Milestones, _: unknown, { time }: { readonly time: Micros }): Milestones =>
  gap.ended === null ? { ...gap, ended: time } : gap;

const gap = defineMetric<Milestones>({
  id: "gap",
  start: () => ({
    client: null,
    granted: null,
    checked: null,
    ended: null,
    paused: null,
    resumed: null,
    arrived: null,
    isAccepted: false,
  }),
  on: {
    intervention(first, { time, data: { what } }) {
      if (what.type !== "pause" && what.type !== "resume") return first;
      if (what.node !== first.client || first.resumed !== null) return first;
      return what.type === "pause" ? { ...first, paused: time } : { ...first, resumed: time };
    },
    log: {
      granted: (first, { client }, { time }) =>
        first.client ? first : { ...first, client, granted: time },
      checked: (first, _, { node, time }) =>
        node === first.client && first.arrived === null ? { ...first, checked: time } : first,
      expired: end,
      released: end,
      wrote: land(true),
      refused: land(false),
    },
  },
  read: () => [],
  figure: (first, world): Illustration<Gap> => ({
    type: "illustration",
    name: "lock-lease/gap",
    title: "From the check to the write",
    facts: { ...first, lease: leaseIn(world) },
  }),
});

export const illustrations = [
  depotOf("bus", 2),
  depotOf("full-bus", 3, { keepsFence: true }),
  depotOf("lab-bus", 3, { isLab: true }),
  clocks,
  delays,
  freeze,
  gap,
];
