/** The lock service's state and the pure functions that move it. */
import { parseDuration, type Disk, type Micros, type NodeId, type Settings } from "#sdk";
import { LEASE_EXPIRY } from "./rules.ts";

/** The lock as it is lent. Times are the service's own monotonic clock. */
export interface Lease {
  readonly client: NodeId;
  /** The client's turn that it was lent for. */
  readonly op: number;
  readonly token: number;
  /** What the client's clock showed when it last asked for it. */
  readonly asked: Micros;
  readonly term: Micros;
  readonly expires: Micros;
}

/** A client that waits for the lock. */
export interface Waiting {
  readonly client: NodeId;
  readonly op: number;
  /** What its own clock showed when it last asked. */
  readonly asked: Micros;
}

/** What survives a crash, where the rule has it written. */
export interface ServiceDisk extends Disk {
  readonly lastToken?: number;
  readonly lease?: Lease | null;
}

export interface ServiceContext extends Settings {
  readonly lastToken: number;
  readonly lease: Lease | null;
  /** The oldest first; in memory only, since those who wait ask again. */
  readonly waiting: readonly Waiting[];
}

/** What it knows when it starts: what stands on its disk. */
export function initialContext(disk: Disk, { rules, parameters }: Settings): ServiceContext {
  const { lastToken = 0, lease = null } = disk as ServiceDisk;
  return { rules, parameters, lastToken, lease, waiting: [] };
}

/** How long a lease is that is granted now. */
export function termOf({ parameters }: Pick<ServiceContext, "parameters">): Micros {
  return parseDuration(parameters["lease"] ?? "") ?? 0;
}

/** Whether leases end by themselves. */
export function expires({ rules }: ServiceContext): boolean {
  return rules[LEASE_EXPIRY] !== false;
}

/** Whether the lease has ended by the service's clock. */
export function isOver(context: ServiceContext, now: Micros): boolean {
  return expires(context) && context.lease !== null && now >= context.lease.expires;
}

/** Whether this request is of the turn that the lock is lent for. */
export function isOfHolder({ lease }: ServiceContext, { client, op }: Waiting): boolean {
  return lease !== null && lease.client === client && lease.op === op;
}

/** In the queue, at its end if it is new there. A client waits for one turn at a time: its latest. */
export function enqueue(context: ServiceContext, one: Waiting): Partial<ServiceContext> {
  const { waiting } = context;
  const index = waiting.findIndex(({ client }) => client === one.client);
  if (index < 0) return { waiting: [...waiting, one] };
  return waiting[index]!.op > one.op ? {} : { waiting: waiting.with(index, one) };
}

/** The first of the queue gets the lock, with a token that nobody had before. */
export function grantNext(context: ServiceContext, now: Micros): Partial<ServiceContext> {
  const [next, ...waiting] = context.waiting;
  if (next === undefined) return {};
  const token = context.lastToken + 1;
  const term = termOf(context);
  return { lastToken: token, lease: { ...next, token, term, expires: now + term }, waiting };
}
