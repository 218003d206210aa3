/** The facts for the pictures of the bus stop, of a lease on two clocks, and of the gap between a check and a write. */
import {
  defineChecks,
  figureMetric,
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
import { expires } from "./service-state.ts";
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

function countdownOf({ clock }: NodeState, until: Micros, { time, settings }: World): Countdown {
  const now = readMonotonic(clock, time);
  const rate = (readMonotonic(clock, time + SECOND) - now) / SECOND;
  return {
    left: until - now,
    since: time,
    span: parseDuration(settings.parameters["lease"]!)!,
    rate,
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
interface Check {
  readonly client: NodeId;
  readonly token: number;
  readonly newest: number;
  readonly isAccepted: boolean;
}

export interface Service {
  readonly isDown: boolean;
  readonly holder: NodeId | null;
  readonly token: number | null;
  readonly next: number | null;
  readonly countdown: Countdown | null;
}

export interface Depot {
  readonly service: Service;
  readonly riders: readonly Rider[];
  /** The stored count, and the accepted writes. A write of n takes seat n. */
  readonly sold: number;
  readonly tickets: readonly { readonly client: NodeId; readonly seat: number }[];
  readonly hasTokens: boolean;
  /** The highest token that the storage has seen, or null if it doesn't check tokens. */
  readonly fence: number | null;
  readonly check: Check | null;
}

function serviceIn(world: World): Service {
  const service = serviceOf(world);
  const lease = service?.lease ?? null;
  return {
    isDown: service === null,
    holder: lease?.client ?? null,
    token: lease?.token ?? null,
    next: service && service.lastToken + 1,
    countdown:
      service && lease && expires(service)
        ? countdownOf(lockNode(world), lease.expires, world)
        : null,
  };
}

function depotIn(world: World, count: number, check: Check | null): Depot {
  const { value = 0, newest = 0, writes = [] } = storages.contextOrDisk(storages.one(world));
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
        seat: writes.findLast(({ client }) => client === node.spec.id)?.value ?? null,
      };
    });
  return {
    service: serviceIn(world),
    riders,
    sold: value,
    tickets: writes.map((write) => ({ client: write.client, seat: write.value })),
    hasTokens: world.settings.parameters["tokens"] !== "hidden",
    fence: world.settings.rules[FENCING_TOKEN] === false ? null : newest,
    check,
  };
}

const decide =
  (isAccepted: boolean) =>
  (_: unknown, { client, token, newest }: Served): Check => ({ client, token, newest, isAccepted });

const depotOf = (id: string, riders: number) =>
  defineMetric<Check | null>({
    id,
    start: () => null,
    on: { log: { read: decide(true), wrote: decide(true), refused: decide(false) } },
    read: () => [],
    figure: (check, world): Illustration<Depot> => ({
      type: "illustration",
      name: "lock-lease/depot",
      title: "The night bus",
      facts: depotIn(world, riders, check),
    }),
  });

const clocks = figureMetric("stopwatches", (world): Illustration<Depot> => ({
  type: "illustration",
  name: "lock-lease/clocks",
  title: "alice’s lease on two clocks",
  facts: depotIn(world, 1, null),
}));

/** The first turn's milestones, in simulated µs. Each is null until it happens. */
export interface Gap {
  readonly client: NodeId | null;
  readonly granted: Micros | null;
  readonly checked: Micros | null;
  /** When the lease expired or was released. */
  readonly ended: Micros | null;
  readonly arrived: Micros | null;
  readonly isAccepted: boolean;
}

const land =
  (isAccepted: boolean) =>
  (gap: Gap, { client }: Served, { time }: { readonly time: Micros }): Gap =>
    client === gap.client && gap.arrived === null ? { ...gap, arrived: time, isAccepted } : gap;
const end = (gap: Gap, _: unknown, { time }: { readonly time: Micros }): Gap =>
  gap.ended === null ? { ...gap, ended: time } : gap;

const gap = defineMetric<Gap>({
  id: "gap",
  start: () => ({
    client: null,
    granted: null,
    checked: null,
    ended: null,
    arrived: null,
    isAccepted: false,
  }),
  on: {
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
  figure: (facts): Illustration<Gap> => ({
    type: "illustration",
    name: "lock-lease/gap",
    title: "From the check to the write",
    facts,
  }),
});

export const illustrations = [depotOf("bus", 2), depotOf("full-bus", 3), clocks, gap];
