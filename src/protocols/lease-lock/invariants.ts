/**
 * The guarantees of a lock that protects stored data. The first two are about the storage and don't depend on clocks or
 * timing. The next two cover only the lock service's records, not what clients believe. The last is liveness.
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
import type { Lease } from "./service-state.ts";
import { lockNode, serviceOf, STORAGE } from "./selectors.ts";

const { defineInvariant } = defineChecks<typeof logEvents>();

// ── The storage ───────────────────────────────────────────────────────────────────────────────────────────────

/** A request that the storage has served. */
type Request = Pick<Served, "client" | "token"> & { readonly event: EventId };

const newer = (newest: Request, { client, token }: Served, event: EventId): Request =>
  token > newest.token ? { token, client, event } : newest;

/** Checks that no write is accepted after a request with a higher token. The state is the highest request so far. */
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
  /** Each client's latest read. */
  readonly reads: ReadonlyMap<NodeId, EventId>;
  /** The latest accepted write. */
  readonly last: { readonly client: NodeId; readonly op: number; readonly event: EventId } | null;
}

/** Checks that every accepted write was computed from the value that it replaces. */
export const noLostUpdate = defineInvariant<Updates>({
  ...invariantInfo.noLostUpdate,
  start: () => ({ reads: new Map(), last: null }),
  on: {
    restart(updates, { node, id, data }, world) {
      const { last } = updates;
      if (last === null || !data.wiped || world.node(node).spec.kind !== STORAGE) return updates;
      return violated({
        eli5: "The note is gone, so no one knows how many coins are in the jar.",
        expert: `The storage restarted without its data, so every update up to ${last.client}’s is lost.`,
        nodes: [node],
        events: [last.event, id],
      });
    },
    log: {
      read: ({ reads, last }, { client }, { id }) => ({
        reads: new Map(reads).set(client, id),
        last,
      }),
      wrote({ reads, last }, { client, op, token, before, value = 0 }, { id }) {
        if (value === before + 1) return { reads, last: { client, op, event: id } };
        return violated({
          ...verdicts.lostUpdate(last, client, value, before, token),
          nodes: [client, ...(last === null ? [] : [last.client])],
          wrongAnswers: [{ client, op }, ...(last === null ? [] : [last])].map((write) => ({
            client: write.client,
            op: write.op,
            note: "same seat",
          })),
          events: [reads.get(client) ?? 0, last?.event ?? 0, id].toSorted((a, b) => a - b),
        });
      },
    },
  },
});

// ── The lock service ──────────────────────────────────────────────────────────────────────────────────────────

/** A granted lease, or null if there is none. */
type Granted = (Lease & { readonly event: EventId }) | null;

/** Checks that the service never grants the lock while another lease is valid on its own clock. */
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
        return violated({
          ...verdicts.twoLeases(
            before.client,
            lease.client,
            lease.token,
            before.expires - now,
            before.token,
          ),
          nodes: [before.client, lease.client],
          events: [before.event, id],
        });
      },
    },
  },
});

/** Checks that every grant has a higher token than the ones before it. */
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

// ── Liveness ──────────────────────────────────────────────────────────────────────────────────────────────────

/** How long after a lease's term a healthy service may take to end it, in simulated µs. */
const SLACK: Micros = 200 * MILLISECOND;
/** The largest clock drift that the liveness check allows for. */
const MAX_CLOCK_DRIFT = 0.1;

interface Locked {
  /** When the service last became healthy with this lease. Null during a fault or while the lock is free. */
  readonly since: Micros | null;
  readonly token: number;
  /** The event that granted the lease. */
  readonly granted: EventId;
}

const serviceFault = (world: World): string | null => nodeFault(world, lockNode(world).spec.id);

/** Checks that no holder blocks other clients for longer than one lease while the service is running. */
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
    const limit = lease.term / (1 - MAX_CLOCK_DRIFT) + SLACK;
    const [first] = waiting;
    if (!first || world.time - since <= limit) return state;
    return violated({
      ...verdicts.endlessWait(first.client, lease, world.time - since),
      nodes: [lease.client, first.client],
      events: [granted],
    });
  },
});

export const boundedWait = checkedUnless(leasesEnd, serviceFault);
