/** The facts for the pictures of the servers' counters and of the four guarantees. */
import {
  defineChecks,
  figureMetric,
  formatValue,
  join,
  nodeSelectors,
  ruleOn,
  type ClientContext,
  type Illustration,
  type NodeId,
  type NodeState,
  type Tag,
  type VersionVector,
} from "#sdk";
import type { SessionRequest } from "./client.ts";
import { GUARANTEES, needs, type Session } from "./guarantees.ts";
import { SERVER } from "./invariants.ts";
import { detailsOf, type Server } from "./state.ts";

const servers = nodeSelectors<Server>(SERVER);
const clients = nodeSelectors<Session & ClientContext>("client");

/** A successful read or write. */
export interface Step {
  readonly client: NodeId;
  /** Null if another client has sent a request since. */
  readonly server: NodeId | null;
  readonly f: string;
  readonly key: string;
  readonly value: string;
  /** The stamp of the write that was made or read. */
  readonly stamp: Tag | null;
}

/** The latest request of any client. */
export interface Visit extends Omit<Step, "value" | "stamp"> {
  readonly server: NodeId;
  /** The value to write. */
  readonly value: string;
  readonly needs: VersionVector;
  readonly status: "sent" | "arrived" | "served" | "failed";
}

export interface Counter {
  readonly id: NodeId;
  readonly seen: VersionVector;
  readonly copies: Readonly<
    Record<string, { readonly value: string; readonly number: number; readonly by: NodeId }>
  >;
  readonly isBehind: boolean;
}

/** An older value after a newer one, a cake without its day, or a write that lost to an earlier one. */
type Harm = "backward" | "mismatch" | "lost";

export interface Street {
  readonly counters: readonly Counter[];
  /** The visitor's write vector and read vector, if a guarantee that uses them is on. */
  readonly tokens: readonly { readonly past: "read" | "write"; readonly vector: VersionVector }[];
  /** The IDs of the guarantees that are on. */
  readonly guarantees: readonly string[];
  readonly visit: Visit | null;
  /** The latest step of any client other than the visitor. */
  readonly bystander: Step | null;
  /** The latest writes of all clients. */
  readonly writes: readonly Step[];
  /** The visitor's latest steps, and what went wrong with the last of them. */
  readonly trail: readonly (Step & { readonly isBadRead: boolean })[];
  readonly harm: Harm | null;
}

const MAX_STEPS = 16;
const MAX_SERVERS = 3;

function harmOf(steps: readonly Step[], trail: readonly Step[], counter?: Counter): Harm | null {
  const last = trail.at(-1);
  if (!last) return null;
  const ageOf = (value?: string) =>
    steps.findLastIndex((one) => one.f === "write" && one.key === last.key && one.value === value);
  const age = ageOf(last.value);
  if (last.f === "write") {
    const kept = ageOf(counter?.copies[last.key]?.value);
    return kept >= 0 && kept < age ? "lost" : null;
  }
  if (trail.some(({ key, value }) => key === last.key && ageOf(value) > age)) return "backward";
  const cake = trail.findLast(({ f, key }) => f === "read" && key === "cake");
  return cake && ageOf(cake.value) > age ? "mismatch" : null;
}

function counterOf(node: NodeState): Counter {
  const { seen = {}, copies = {}, waiting = [] } = servers.contextOrDisk(node);
  const shown = Object.entries(copies).map(
    ([key, { value, stamp }]) =>
      [key, { value: formatValue(value), number: stamp.counter, by: stamp.by }] as const,
  );
  return {
    id: node.spec.id,
    seen,
    copies: Object.fromEntries(shown),
    isBehind: waiting.length > 0,
  };
}

/** Returns everything that a session asks of a server. A client that is down has no session. */
const tokenOf = (session: Session | null): VersionVector =>
  session ? join(needs(session, "read"), needs(session, "write")) : {};

/** Defines a picture of the latest visit. */
const visits = (id: string, picture: Pick<Illustration<Street>, "name" | "title">) =>
  defineChecks<Record<never, never>, SessionRequest>().defineMetric<{
    readonly visit: Visit | null;
    readonly steps: readonly Step[];
  }>({
    id,
    start: () => ({ visit: null, steps: [] }),
    on: {
      send: {
        ClientRequest(state, { operation: { f, key = "day", value }, needs }, { node, peer }) {
          const step = { client: node, f, key, value: formatValue(value ?? null) };
          return { ...state, visit: { ...step, server: peer, needs, status: "sent" } };
        },
      },
      deliver: {
        ClientRequest: (state, _, { peer }) =>
          state.visit?.client === peer && state.visit.status === "sent"
            ? { ...state, visit: { ...state.visit, status: "arrived" } }
            : state,
      },
      return({ visit, steps }, { node, data: { operation, outcome, value, data } }) {
        const { f, key = "day" } = operation;
        const step = {
          client: node,
          server: visit?.client === node ? visit.server : null,
          f,
          key,
          value: formatValue(f === "read" ? value : operation.value),
          stamp: data ? detailsOf(data).stamp : null,
        };
        const isServed = outcome === "ok";
        return {
          visit:
            visit?.client === node ? { ...visit, status: isServed ? "served" : "failed" } : visit,
          steps: isServed ? [...steps, step].slice(-MAX_STEPS) : steps,
        };
      },
    },
    read: () => [],
    figure({ visit, steps }, world): Illustration<Street> {
      const counters = servers.all(world).slice(0, MAX_SERVERS).map(counterOf);
      const trail = steps.filter(({ client }) => client === visit?.client);
      const counter = counters.find(({ id }) => id === visit?.server);
      const active = GUARANTEES.filter(({ id }) => ruleOn(world.settings, id));
      const session = visit && clients.getContext(world.node(visit.client));
      return {
        type: "illustration",
        ...picture,
        facts: {
          counters,
          tokens: (["write", "read"] as const)
            .filter((past) => active.some((one) => one.past === past))
            .map((past) => ({ past, vector: session?.[past] ?? {} })),
          guarantees: active.map((one) => one.id),
          visit,
          bystander: steps.findLast(({ client }) => client !== visit?.client) ?? null,
          writes: steps.filter(({ f }) => f === "write"),
          trail: trail.map((step, i) => ({
            ...step,
            isBadRead: step.f === "read" && harmOf(steps, trail.slice(0, i + 1)) !== null,
          })),
          harm: visit?.status === "served" ? harmOf(steps, trail, counter) : null,
        },
      };
    },
  });

export const street = visits("street", {
  name: "session-guarantees/street",
  title: "When is the party?",
});
export const hall = visits("hall", { name: "session-guarantees/hall", title: "At the party hall" });
export const arrival = visits("arrival", {
  name: "session-guarantees/arrival",
  title: "Is it the right day?",
});

export interface Customer {
  readonly id: NodeId;
  /** The server of its latest request, or null if it has made none since it started. */
  readonly server: NodeId | null;
  readonly token: VersionVector;
  /** What that request needs its server to have. */
  readonly needs: VersionVector;
}

/** The street in the lab, where all of the clients are out at once. */
export interface BusyStreet extends Pick<Street, "counters"> {
  readonly customers: readonly Customer[];
}

export const busyStreet = figureMetric("busy-street", (world): Illustration<BusyStreet> | null => {
  const counters = servers.all(world).map(counterOf);
  if (counters.length > MAX_SERVERS) return null;
  const customers = clients.all(world).map((node): Customer => {
    const client = clients.getContext(node);
    return {
      id: node.spec.id,
      server: client?.operation ? client.target : null,
      token: tokenOf(client),
      needs: client?.operation ? needs(client, client.operation.f) : {},
    };
  });
  return {
    type: "illustration",
    name: "session-guarantees/street",
    title: "Who has to wait for a server to catch up?",
    facts: { counters, customers },
  };
});

export const guarantees = figureMetric("guarantees", (): Illustration<object> => ({
  type: "illustration",
  name: "session-guarantees/guarantees",
  title: "Four problems, and what prevents them",
  facts: {},
}));

export const diagrams = [
  figureMetric("counter", (): Illustration<object> => ({
    type: "illustration",
    name: "session-guarantees/counter",
    title: "Puzzle: copy to B the writes that its clients wait for",
    facts: {},
  })),
  figureMetric("desk", (): Illustration<object> => ({
    type: "illustration",
    name: "session-guarantees/desk",
    title: "The help desk",
    facts: {},
  })),
  figureMetric("chain", (): Illustration<object> => ({
    type: "illustration",
    name: "session-guarantees/chain",
    title: "A chain of causes",
    facts: {},
  })),
];
