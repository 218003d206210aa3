/**
 * A lock service that grants one lock as a lease (Gray and Cheriton 1989). Clients wait in a queue while the lock is
 * held. A lease ends when its holder releases it or when it expires on the service's monotonic clock. Each grant
 * carries a fencing token that is one higher than the last (the lock generation number in Burrows 2006).
 *
 * This variant is a single node that writes the lease and token to disk before granting them. Chubby, ZooKeeper, and
 * etcd replicate both instead, with the same guarantees for clients. Leases aren't renewed.
 */
import {
  protocol,
  ruleOn,
  type Micros,
  type ProtocolNode,
  type Received,
  type Settings,
  type StepInput,
} from "#sdk";
import type { Acquire, Grant, Release, LeaseMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { DURABLE_LEASE } from "./rules.ts";
import * as state from "./service-state.ts";
import { expires, isOver, type ServiceContext, type Waiting } from "./service-state.ts";

const requestIn = ({ from, op, asked }: Received<Acquire>): Waiting => ({
  client: from,
  op,
  asked,
});

const { machine, action, applySettings } = protocol<
  LeaseMessage,
  typeof logEvents,
  ServiceContext
>()({
  initialContext: ({ disk, settings }) => state.initialContext(disk, settings),
  durable: ["lastToken", "lease"],
  guards: {
    "has a lease": ({ lease }) => lease !== null,
    "a client is waiting": ({ waiting }) => waiting.length > 0,
    "from the holder": (service, request: Received<Acquire>) =>
      state.isFromHolder(service, requestIn(request)),
    "releases this lease": ({ lease }, { from, token }: Received<Release>) =>
      lease?.token === token && lease.client === from,
    "lease expired": (service, { monotonic }: StepInput) => isOver(service, monotonic),
    "lease has time left": (service, { monotonic }: StepInput) =>
      expires(service) && !isOver(service, monotonic),
    "expired under new settings": (
      service,
      { settings, monotonic }: StepInput & { readonly settings: Settings },
    ) => isOver({ ...service, rules: settings.rules }, monotonic),
  },
  delays: {
    leaseTerm: ({ lease }, _, { monotonic }) => Math.max(1, (lease?.expires ?? 0) - monotonic),
  },
});

type Service = ProtocolNode<LeaseMessage, typeof logEvents, ServiceContext>;

/** Updates the context, and writes the given fields to disk unless the `durable-lease` rule is off. */
function save(
  node: Service,
  changes: Partial<ServiceContext>,
  ...fields: ("lastToken" | "lease")[]
): void {
  node.assign(changes, { persist: false });
  if (ruleOn(node.context, DURABLE_LEASE)) node.persist(...fields);
}

/** Builds the `Grant` message for the current lease. */
function currentGrant({ context, monotonic }: Service, asked: Micros): Grant {
  const { op, token, expires: end } = context.lease!;
  return { type: "Grant", op, token, lease: expires(context) ? end - monotonic : null, asked };
}

const logStart = action((node) => {
  const { lastToken, lease } = node.context;
  node.log("started", { lastToken, holder: lease?.client ?? null });
});

const enqueue = action((node, request: Received<Acquire>) => {
  node.assign(state.enqueue(node.context, requestIn(request)));
});

const grantNext = action((node) => {
  save(node, state.grantNext(node.context, node.monotonic), "lastToken", "lease");
  const lease = node.context.lease!;
  node.send(lease.client, currentGrant(node, lease.asked));
  node.log("granted", { ...lease, endless: !expires(node.context) });
});

const resendGrant = action((node, { asked }: Acquire) => node.reply(currentGrant(node, asked)));

const endLease = (how: "released" | "expired") =>
  action((node) => {
    const { client, token } = node.context.lease!;
    node.log(how, { client, token });
    save(node, { lease: null }, "lease");
  });

/** The lock service. */
export const serviceNode = machine({
  id: "service",
  entry: logStart,
  initial: "waking",
  states: {
    waking: {
      always: [{ guard: "has a lease", target: "held" }, { target: "free" }],
    },
    free: {
      always: {
        guard: "a client is waiting",
        target: "held",
        actions: grantNext,
      },
      on: { Acquire: { actions: enqueue } },
    },
    held: {
      on: {
        Acquire: [
          { guard: "lease expired", target: "free", actions: [enqueue, endLease("expired")] },
          {
            guard: "from the holder",
            actions: resendGrant,
          },
          { actions: enqueue },
        ],
        Release: { guard: "releases this lease", target: "free", actions: endLease("released") },
        settings: [
          {
            guard: "expired under new settings",
            target: "free",
            actions: [...applySettings(), endLease("expired")],
          },
          { actions: applySettings() },
        ],
      },
      after: {
        leaseTerm: [
          { guard: "lease expired", target: "free", actions: endLease("expired") },
          // The user fired the timer early, so wait for the rest of the lease.
          { guard: "lease has time left", target: "held", reenter: true },
        ],
      },
    },
  },
});
