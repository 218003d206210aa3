/** The lock service's context and the pure functions on it. */
import { parseDuration, type Disk, type Micros, type NodeId, type Settings } from "#sdk";
import { LEASE_EXPIRY } from "./rules.ts";

/** A granted lease. `term` and `expires` are in µs on the service's monotonic clock. */
export interface Lease {
  readonly client: NodeId;
  /** The client's turn that the lease was granted for. */
  readonly op: number;
  readonly token: number;
  /** The client's clock when it last requested the lock. */
  readonly asked: Micros;
  readonly term: Micros;
  readonly expires: Micros;
}

/** A client that waits for the lock. */
export interface Waiting {
  readonly client: NodeId;
  readonly op: number;
  /** The client's clock when it last requested the lock. */
  readonly asked: Micros;
}

/** The fields that survive a crash, if the `durable-lease` rule is on. */
export interface ServiceDisk extends Disk {
  readonly lastToken?: number;
  readonly lease?: Lease | null;
}

export interface ServiceContext extends Settings {
  readonly lastToken: number;
  readonly lease: Lease | null;
  /** The waiting clients, oldest first. The queue isn't durable, because clients resend their requests. */
  readonly waiting: readonly Waiting[];
}

/** Returns the service's context at boot. */
export function initialContext(disk: Disk, { rules, parameters }: Settings): ServiceContext {
  const { lastToken = 0, lease = null } = disk as ServiceDisk;
  return { rules, parameters, lastToken, lease, waiting: [] };
}

/** Returns the duration of a new lease. */
export function termOf({ parameters }: Pick<ServiceContext, "parameters">): Micros {
  return parseDuration(parameters["lease"] ?? "") ?? 0;
}

/** Returns whether leases expire. */
export function expires({ rules }: ServiceContext): boolean {
  return rules[LEASE_EXPIRY] !== false;
}

/** Returns whether the lease has expired on the service's clock. */
export function isOver(context: ServiceContext, now: Micros): boolean {
  return expires(context) && context.lease !== null && now >= context.lease.expires;
}

/** Returns whether a request belongs to the turn that holds the lock. */
export function isFromHolder({ lease }: ServiceContext, { client, op }: Waiting): boolean {
  return lease !== null && lease.client === client && lease.op === op;
}

/** Adds a client to the end of the queue, or updates its entry if it's already waiting. */
export function enqueue(context: ServiceContext, one: Waiting): Partial<ServiceContext> {
  const { waiting } = context;
  const index = waiting.findIndex(({ client }) => client === one.client);
  if (index < 0) return { waiting: [...waiting, one] };
  return waiting[index]!.op > one.op ? {} : { waiting: waiting.with(index, one) };
}

/** Grants the lock to the first client in the queue, with a new token. */
export function grantNext(context: ServiceContext, now: Micros): Partial<ServiceContext> {
  const [next, ...waiting] = context.waiting;
  if (next === undefined) return {};
  const token = context.lastToken + 1;
  const term = termOf(context);
  return { lastToken: token, lease: { ...next, token, term, expires: now + term }, waiting };
}
