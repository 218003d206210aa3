/**
 * A lock service that lends one lock: a lease (Gray and Cheriton 1989). A node that asks gets it if it is free, or waits in a queue. A
 * lease ends when its holder gives it back, or when its term is over by the service's own monotonic clock, whatever has become of the
 * holder. Each grant bears a fencing token, one greater than the last (Burrows 2006 calls it the lock generation number in a sequencer).
 *
 * This variant is one node that survives by its disk: lease and token are written before they are granted. Chubby, ZooKeeper and
 * etcd replicate both, so that somebody answers while one of them is down; what clients may rely on is the same. Leases are not
 * renewed. Those who wait ask again, so the queue is kept in memory only.
 */
import {
  listProtocol,
  type EffectParams,
  type Micros,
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

const builder = listProtocol<ServiceContext, typeof logEvents, LeaseMessage>()({
  guards: {
    "has a lease": ({ lease }) => lease !== null,
    "somebody waits": ({ waiting }) => waiting.length > 0,
    "is the holder’s": (service, request: Received<Acquire>) =>
      state.isOfHolder(service, requestIn(request)),
    "gives it back": ({ lease }, { from, token }: Received<Release>) =>
      lease?.token === token && lease.client === from,
    "lease expiry: over": (service, { monotonic }: StepInput) => isOver(service, monotonic),
    "lease expiry: not yet": (service, { monotonic }: StepInput) =>
      expires(service) && !isOver(service, monotonic),
    "lease expiry on, and over": (
      service,
      { settings, monotonic }: StepInput & { readonly settings: Settings },
    ) => isOver({ ...service, rules: settings.rules }, monotonic),
  },
  delays: {
    leaseTerm: ({ lease }, _, { monotonic }) => Math.max(1, (lease?.expires ?? 0) - monotonic),
  },
});
const { assign, applySettings, log, reply, send } = builder;

const enqueue = assign((service, request: Received<Acquire>) =>
  state.enqueue(service, requestIn(request)),
);

/** Written to disk; not while the rule is off. */
const persist = (what: (service: ServiceContext) => EffectParams["persist"]) =>
  builder.persist((service) => (service.rules[DURABLE_LEASE] === false ? null : what(service)));

/** The lease of now as its holder is told of it. */
function grantOf(service: ServiceContext, asked: Micros, now: Micros): Grant {
  const { op, token, expires: end } = service.lease!;
  return { type: "Grant", op, token, lease: expires(service) ? end - now : null, asked };
}

const end = (how: "released" | "expired") => [
  log(how, ({ lease }) => ({ client: lease!.client, token: lease!.token })),
  persist(() => ({ lease: null })),
  assign(() => ({ lease: null })),
];

/** The lock service. */
export const serviceNode = builder.machine({
  id: "service",
  context: ({ input }) => ({ ...state.initialContext(input.disk, input.settings) }),
  entry: log("started", ({ lastToken, lease }) => ({ lastToken, holder: lease?.client ?? null })),
  initial: "waking",
  states: {
    waking: {
      always: [{ guard: "has a lease", target: "held" }, { target: "free" }],
    },
    free: {
      always: {
        guard: "somebody waits",
        target: "held",
        // Written down before it is granted.
        actions: [
          assign((service, { monotonic }) => state.grantNext(service, monotonic)),
          persist(({ lastToken, lease }) => ({ lastToken, lease })),
          send((service, { monotonic }) => {
            const { client, asked } = service.lease!;
            return { to: client, message: grantOf(service, asked, monotonic) };
          }),
          log("granted", (service) => ({ ...service.lease!, endless: !expires(service) })),
        ],
      },
      on: { Acquire: { actions: enqueue } },
    },
    held: {
      on: {
        Acquire: [
          { guard: "lease expiry: over", target: "free", actions: [enqueue, ...end("expired")] },
          {
            guard: "is the holder’s",
            actions: reply((service, { asked, monotonic }) => grantOf(service, asked, monotonic)),
          },
          { actions: enqueue },
        ],
        Release: { guard: "gives it back", target: "free", actions: end("released") },
        settings: [
          {
            guard: "lease expiry on, and over",
            target: "free",
            actions: [...applySettings(), ...end("expired")],
          },
          { actions: applySettings() },
        ],
      },
      after: {
        leaseTerm: [
          { guard: "lease expiry: over", target: "free", actions: end("expired") },
          // A hand has rung the timer early: the rest is waited for.
          { guard: "lease expiry: not yet", target: "held", reenter: true },
        ],
      },
    },
  },
});
