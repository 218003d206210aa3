/**
 * What must hold of a lock that protects a storage. The first two speak of the storage, and hold whatever clocks and processes do. The next
 * two speak of the service’s books alone: they say nothing of who believes to hold the lock. The last says that nobody is locked out.
 */
import {
  defineChecks,
  MILLISECOND,
  readMonotonic,
  violated,
  checkedUnless,
  nodeFault,
  type EventId,
  type Micros,
  type NodeId,
  type World,
} from "#sdk";
import { invariantInfo, verdicts, type logEvents, type Served } from "./text.ts";
import { named } from "./names.ts";
import type { Lease } from "./service-state.ts";
import { lockNode, serviceOf, STORAGE } from "./selectors.ts";

const { defineInvariant } = defineChecks<typeof logEvents>();

// ── The storage ───────────────────────────────────────────────────────────────────────────────────────────────

/** A request that the storage has served. */
type Request = Pick<Served, "client" | "token"> & { readonly event: EventId };

const newer = (newest: Request, { client, token }: Served, event: EventId): Request =>
  token > newest.token ? { token, client, event } : newest;

/** Once the storage has heard from a newer holder, it takes no write of an older one. It remembers the request with the greatest token. */
export const fencing = defineInvariant<Request>({
  ...invariantInfo.fencing,
  start: () => ({ token: 0, client: "", event: 0 }),
  on: {
    log: {
      read: (newest, request, { id }) => newer(newest, request, id),
      wrote(newest, request, { id }) {
        const { client, token } = request;
        if (token >= newest.token) return newer(newest, request, id);
        return violated({
          ...verdicts.staleToken(client, token, newest),
          nodes: [client, newest.client],
          events: [newest.event, id],
        });
      },
    },
  },
});

interface Updates {
  /** By client: the request by which it last read. */
  readonly reads: ReadonlyMap<NodeId, EventId>;
  /** The last write that was taken. */
  readonly last: { readonly client: NodeId; readonly event: EventId } | null;
}

/** Every write that is taken rests on what stands there: nobody’s update is overwritten unseen. */
export const noLostUpdate = defineInvariant<Updates>({
  ...invariantInfo.noLostUpdate,
  start: () => ({ reads: new Map(), last: null }),
  on: {
    restart(updates, { node, id, data }, world) {
      const { last } = updates;
      if (last === null || !data.wiped || world.node(node).spec.kind !== STORAGE) return updates;
      return violated({
        eli5: "The count is gone, with every lamb that was in it.",
        expert: `The storage restarted without its data, so every update up to ${named(last.client)}’s is lost.`,
        nodes: [node],
        events: [last.event, id],
      });
    },
    log: {
      read: ({ reads, last }, { client }, { id }) => ({
        reads: new Map(reads).set(client, id),
        last,
      }),
      wrote({ reads, last }, { client, token, before, value = 0 }, { id }) {
        if (value === before + 1) return { reads, last: { client, event: id } };
        return violated({
          ...verdicts.lostUpdate(last, client, value, before, token),
          nodes: [client, ...(last === null ? [] : [last.client])],
          events: [reads.get(client) ?? 0, last?.event ?? 0, id].toSorted((a, b) => a - b),
        });
      },
    },
  },
});

// ── The service’s books ───────────────────────────────────────────────────────────────────────────────────────

/** A lease as it was granted; null when there is none. */
type Granted = (Lease & { readonly event: EventId }) | null;

/** The service lends the lock to nobody while, by its own clock, somebody else’s lease has not ended. */
export const oneLease = defineInvariant<Granted>({
  ...invariantInfo.oneLease,
  start: () => null,
  on: {
    log: {
      released: () => null,
      expired: () => null,
      granted(before, lease, { id, time }, world) {
        const now = readMonotonic(lockNode(world).clock, time);
        if (before === null || now >= before.expires) return { ...lease, event: id };
        const [one, other] = [named(before.client), named(lease.client)];
        return violated({
          ...verdicts.twoLeases(one, other, lease.token, before.expires - now, before.token),
          nodes: [before.client, lease.client],
          events: [before.event, id],
        });
      },
    },
  },
});

/** Every grant bears a greater token than all before. */
export const tokensGrow = defineInvariant<Granted>({
  ...invariantInfo.tokensGrow,
  start: () => null,
  on: {
    log: {
      granted(last, lease, { id }) {
        if (last === null || lease.token > last.token) return { ...lease, event: id };
        return violated({
          ...verdicts.tokenWentBack(lease, last),
          nodes: [lease.client, last.client],
          events: [last.event, id],
        });
      },
    },
  },
});

// ── Nobody is locked out ──────────────────────────────────────────────────────────────────────────────────────

/** A well service ends a lease so long after its term at the latest, in simulated µs. */
const SLACK: Micros = 200 * MILLISECOND;
/** Clocks within this of true time are held to it. */
const MAX_CLOCK_DRIFT = 0.1;

interface Locked {
  /** Since when the service has been well with this very lease; null while it is not, or nobody has one. */
  readonly since: Micros | null;
  readonly token: number;
  /** The grant, as an event. */
  readonly granted: EventId;
}

const serviceFault = (world: World): string | null => nodeFault(world, lockNode(world).spec.id);

/** While the service runs, nobody who holds the lock keeps others waiting for longer than a lease. */
const leasesEnd = defineInvariant<Locked>({
  ...invariantInfo.boundedWait,
  start: () => ({ since: null, token: 0, granted: 0 }),
  on: { log: { granted: (state, _, { id }) => ({ ...state, granted: id }) } },
  step(state, _, world) {
    const { since, token, granted } = state;
    const { lease = null, waiting = [] } = serviceOf(world) ?? {};
    if (lease === null || serviceFault(world) !== null)
      return since === null ? state : { ...state, since: null };
    if (since === null || token !== lease.token)
      return { ...state, since: world.time, token: lease.token };
    const most = lease.term / (1 - MAX_CLOCK_DRIFT) + SLACK;
    const [first] = waiting;
    if (!first || world.time - since <= most) return state;
    return violated({
      ...verdicts.endlessWait(first.client, lease, world.time - since),
      nodes: [lease.client, first.client],
      events: [granted],
    });
  },
});

export const boundedWait = checkedUnless(leasesEnd, serviceFault);
