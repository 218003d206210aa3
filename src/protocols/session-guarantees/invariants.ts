/**
 * Checks the four guarantees against the clients' results and the servers' copies, without relying on version vectors.
 * Whatever a session has seen, or something newer, must be present wherever it reads and wherever its writes are
 * stored.
 */
import {
  compareTags,
  defineChecks,
  disksSurvive,
  nodeSelectors,
  withBoundedEntry,
  violated,
  covers,
  groupFault,
  join,
  MILLISECOND,
  quorumFault,
  type EventId,
  type ObservedEvent,
  type Monitor,
  type NodeId,
  type Tag,
  type Violation,
  type World,
} from "#sdk";
import { guaranteeTexts, type logEvents } from "./text.ts";
import { needs, type Guarantee, type Session } from "./guarantees.ts";
import { detailsOf, type Server } from "./state.ts";

export const SERVER = "server";
const servers = nodeSelectors<Server>(SERVER);

/** The newest write of a key that a session has made or read, and the event in which it did. */
interface SeenWrite {
  readonly stamp: Tag;
  readonly event: EventId;
}
type Past = Readonly<Record<string, SeenWrite>>;

interface MonitorState {
  readonly past: Readonly<Record<NodeId, Past>>;
  /** Each session's current operation, and what the session had seen when it started. */
  readonly asked: Readonly<Record<NodeId, { readonly op: number; readonly past: Past }>>;
  /** For each write, what its session had seen before it. */
  readonly before: ReadonlyMap<
    string,
    { readonly client: NodeId; readonly op: number; readonly past: Past }
  >;
}

/** The maximum number of writes to track. */
const MAX_WRITES = 200;

const nameOf = ({ counter, by }: Tag): string => `${counter} ${by}`;
const isOlder = (stamp: Tag | null | undefined, than: SeenWrite | undefined): boolean =>
  than !== undefined && (!stamp || compareTags(stamp, than.stamp) < 0);

/** Creates the invariant for one guarantee. */
export function invariantOf({ id, past, now }: Guarantee): Monitor {
  const { title, eli5, describeViolation } = guaranteeTexts[id]!;

  function onReturn(state: MonitorState, event: ObservedEvent<"return">): MonitorState | Violation {
    const { node, id: here, data } = event;
    const { operation, outcome, data: details } = data;
    if (outcome !== "ok") return state;
    const { f, key = "" } = operation;
    const { stamp, coordinator } = detailsOf(details);
    const all = state.past[node] ?? {};
    const known = all[key];
    if (now === "read" && f === "read" && isOlder(stamp, known))
      return violated({
        ...describeViolation(node, key, coordinator),
        nodes: [node, coordinator],
        events: [known!.event, here],
      });
    if (f !== past || stamp === null || isOlder(stamp, known)) return state;
    const next = { ...all, [key]: { stamp, event: here } };
    return { ...state, past: { ...state.past, [node]: next } };
  }

  /** Checks that a server has no write without what that write's session had seen. */
  function checkDependencies(
    state: MonitorState,
    node: NodeId,
    event: EventId,
    world: World,
  ): MonitorState | Violation {
    const copies = servers.contextOrDisk(world.node(node)).copies ?? {};
    for (const [written, { stamp }] of Object.entries(copies)) {
      const writer = state.before.get(nameOf(stamp));
      for (const [key, known] of Object.entries(writer?.past ?? {}))
        if (isOlder(copies[key]?.stamp, known))
          return violated({
            ...describeViolation(writer!.client, key, node),
            nodes: [writer!.client, node],
            events: [known.event, event],
            // A write loses to an earlier write of the same key that has a higher number.
            wrongAnswers:
              key === written ? [{ client: writer!.client, op: writer!.op, note: "lost" }] : [],
          });
    }
    return state;
  }

  return defineChecks<typeof logEvents>().defineInvariant<MonitorState>({
    id,
    title,
    eli5,
    source: "Terry et al. 1994",
    assumes: [disksSurvive],
    start: () => ({ past: {}, asked: {}, before: new Map() }),
    on: {
      // A session ends with its client.
      crash: (state, { node }) => ({ ...state, past: { ...state.past, [node]: {} } }),
      return: onReturn,
      ...(now === "write" && {
        call: (state: MonitorState, { node, data: { op } }: ObservedEvent<"call">) => ({
          ...state,
          asked: { ...state.asked, [node]: { op, past: state.past[node] ?? {} } },
        }),
        log: {
          accepted(state, { client, op, stamp }, { node, id: event }, world) {
            const pending = state.asked[client];
            // A write can still be applied after its client gives up, and then no order is guaranteed.
            if (pending?.op !== op) return state;
            const writer = { client, op, past: pending.past };
            const before = withBoundedEntry(state.before, nameOf(stamp), writer, MAX_WRITES);
            return checkDependencies({ ...state, before }, node, event, world);
          },
          learnt: (state, _, { node, id: event }, world) =>
            checkDependencies(state, node, event, world),
        },
      }),
    },
  });
}

const sessions = nodeSelectors<Session>("client");
/** A server that has to catch up answers after four one-way delays, which have to fit in a read's second attempt. */
const LIMITS = { maxDelay: 350 * MILLISECOND };

/** A session needs one server that has everything the session depends on, or can fetch it from its peers. */
export function sessionFault(world: World, client: NodeId): string | null {
  const members = servers.names(world);
  const unreachable = quorumFault(world, client, { ...LIMITS, members, size: 1 });
  if (unreachable !== null) return unreachable;
  const session = sessions.getContext(world.node(client));
  const needed = session ? join(needs(session, "read"), needs(session, "write")) : {};
  const works = (...group: NodeId[]) => groupFault(world, group, LIMITS) === null;
  const seenAt = (id: NodeId) => servers.contextOrDisk(world.node(id)).seen ?? {};
  const canCatchUp = (id: NodeId) =>
    covers(
      members
        .filter((peer) => peer === id || works(id, peer))
        .map(seenAt)
        .reduce(join),
      needed,
    );
  return members.some((id) => works(client, id) && canCatchUp(id))
    ? null
    : `no server that ${client} can reach can get all the writes that its session has seen`;
}
