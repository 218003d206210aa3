/** The facts that the pictures of the band's tour share: each server's log, where the show is, and who flew where. */
import {
  formatValue,
  lastIndex,
  nodeSelectors,
  SECOND,
  termAt,
  type ClientContext,
  type Illustration,
  type NodeId,
  type NodeState,
  type StepView,
  type VisualMetric,
  type World,
} from "#sdk";
import type { Command } from "./messages.ts";
import { appliedIn, logIn, raftBefore, raftOf, serversOf } from "./selectors.ts";
import { nameOf } from "./view.ts";

export interface TourEntry {
  readonly index: number;
  readonly term: number;
  readonly text: string;
  readonly isWrite: boolean;
}

export interface TourServer {
  readonly id: NodeId;
  readonly role: "leader" | "follower" | "asking" | "down";
  readonly term: number;
  /** The end of its log. */
  readonly log: readonly TourEntry[];
  readonly commitIndex: number;
}

export interface TourClient {
  readonly id: NodeId;
  readonly says: string | null;
  readonly state: "idle" | "waiting" | "served" | "failed" | "misled";
  /** Whether it has been waiting for longer than a healthy cluster takes. */
  readonly isStuck?: boolean;
  /** The city that its last request returned, if that was a read of the next show. */
  readonly flewTo: string | null;
}

export interface Tour {
  /** The city of the next show: the newest booking that was confirmed, to its writer or by a read. */
  readonly show: string | null;
  readonly clients: readonly TourClient[];
  /** Who led each of the latest terms. */
  readonly leaders: readonly { readonly term: number; readonly id: NodeId }[];
}

/** A write that has been applied. Its `rank` is its position among all such writes, starting at 1. */
interface Booking {
  readonly key: string;
  readonly city: string;
  readonly rank: number;
}

/** The city of the last booking that was overwritten in each server's log. */
export type Erased = Readonly<Record<NodeId, string>>;

interface History {
  /** The latest bookings, oldest first. */
  readonly bookings: readonly Booking[];
  /** The number of each client's last applied write, which tells a new booking from a copy or a retry. */
  readonly applied: Readonly<Record<NodeId, number>>;
  /** Each key's newest confirmed booking. */
  readonly confirmed: Readonly<Record<string, Booking>>;
  /** Each client's latest request, with the bookings that were confirmed when it began. */
  readonly requests: Readonly<Record<NodeId, Request>>;
  readonly leaders: Tour["leaders"];
  readonly erased: Erased;
}

interface Request {
  readonly op: number;
  readonly isOpen: boolean;
  readonly since: number;
  readonly before: History["confirmed"];
  readonly isStale?: boolean;
}

/** The most entries or terms that a picture gets. */
const KEPT = 7;
/** How many bookings are remembered. A city that isn't among them is older than all of them. */
const REMEMBERED = 32;
/** The key of the next show. Any other key is the band's party. */
const NEXT = "x";
const LONG_WAIT = 0.6 * SECOND;

const clients = nodeSelectors<ClientContext>("client");

const isWrite = (command: Command) => command.is === "operation" && command.operation.f === "write";

/** Returns the last write that this step overwrote in a server's log. */
function erasedIn(step: StepView) {
  const [before, after] = [raftBefore(step)?.log, raftOf(step.node)?.log];
  if (!before || before === after || before.baseIndex !== after?.baseIndex) return undefined;
  return before.entries.findLast(
    ({ term, command }, i) => isWrite(command) && termAt(after, before.baseIndex + i + 1) !== term,
  );
}

function recordServer(history: History, node: NodeState, step: StepView): History {
  const lost = erasedIn(step);
  if (lost)
    history = { ...history, erased: { ...history.erased, [node.spec.id]: nameOf(lost.command) } };
  for (const { command } of appliedIn(step)) {
    if (command.is !== "operation") continue;
    const { bookings, applied } = history;
    const { f, key = NEXT, value } = command.operation;
    if (f !== "write" || command.op <= (applied[command.client] ?? -1)) continue;
    const booking = { key, city: formatValue(value), rank: (bookings.at(-1)?.rank ?? 0) + 1 };
    history = {
      ...history,
      bookings: [...bookings, booking].slice(-REMEMBERED),
      applied: { ...applied, [command.client]: command.op },
    };
  }
  const term = node.stateName === "leader" ? raftOf(node)?.currentTerm : undefined;
  return term !== undefined && term > (history.leaders.at(-1)?.term ?? 0)
    ? { ...history, leaders: [...history.leaders, { term, id: node.spec.id }].slice(-KEPT) }
    : history;
}

function record(history: History, step: StepView, world: World): History {
  const { node } = step;
  if (!node) return history;
  const client = clients.getContext(node);
  if (!client) return recordServer(history, node, step);
  const { id, op, last } = client;
  const [known, isOpen] = [history.requests[id], node.calls.length > 0];
  if (known ? known.op === op && known.isOpen === isOpen : !isOpen) return history;
  let { confirmed } = history;
  let isStale = false;
  if (known?.isOpen && last?.outcome === "ok") {
    const { f, key = NEXT, value } = last.operation;
    const city = formatValue(f === "read" ? last.value : value);
    const newest = confirmed[key];
    const booking = [known.before[key], newest, ...history.bookings].findLast(
      (one) => one?.key === key && one.city === city,
    );
    isStale = (booking?.rank ?? 0) < (known.before[key]?.rank ?? 0);
    if (booking && booking.rank > (newest?.rank ?? 0)) confirmed = { ...confirmed, [key]: booking };
  }
  const request = { op, isOpen, since: world.time, before: confirmed, isStale };
  return { ...history, confirmed, requests: { ...history.requests, [id]: request } };
}

function requestText({ f, key = NEXT, value }: NonNullable<ClientContext["operation"]>): string {
  if (f === "read") return key === NEXT ? "Where to?" : "Party where?";
  if (f === "write") return `Book ${formatValue(value)}…`;
  if (f === "members") return "New list…";
  return `${f === "add" ? "Add" : "Remove"} ${String(value)}…`;
}

function clientOf(node: NodeState, { requests }: History, now: number): TourClient {
  const { id } = node.spec;
  const { operation, last } = clients.getContext(node) ?? {};
  const quiet = { id, flewTo: null };
  if (operation && node.calls.length > 0)
    return {
      ...quiet,
      says: requestText(operation),
      state: "waiting",
      isStuck: now - (requests[id]?.since ?? now) > LONG_WAIT,
    };
  if (!last)
    return { ...quiet, says: node.status === "crashed" ? "Phone’s off" : null, state: "idle" };
  const { f, key = NEXT, value } = last.operation;
  if (last.outcome !== "ok") {
    const says =
      f === "read" ? "No answer" : last.outcome === "fail" ? "It failed" : "Did it work?";
    return { ...quiet, says, state: "failed" };
  }
  const city = formatValue(f === "read" ? last.value : value);
  const state = f === "read" && requests[id]?.isStale ? "misled" : "served";
  if (key !== NEXT)
    return {
      ...quiet,
      says: city === "nothing" ? "No party yet" : `Party in ${city}`,
      state,
    };
  if (f !== "read") return { ...quiet, says: f === "write" ? `Booked ${city}` : "Done!", state };
  if (city === "nothing") return { ...quiet, says: "No show yet", state };
  return { id, says: `Off to ${city}!`, state, flewTo: city };
}

/** Returns a server's role, term, and log. A crashed server's come from its disk. */
export function tourServerOf(node: NodeState): TourServer {
  const [raft, log] = [raftOf(node), logIn(node)];
  const running =
    node.stateName === "leader" || node.stateName === "follower" ? node.stateName : "asking";
  return {
    id: node.spec.id,
    role: raft ? running : "down",
    term: raft?.currentTerm ?? (node.disk["currentTerm"] as number | undefined) ?? 0,
    commitIndex: raft?.commitIndex ?? 0,
    log: log.entries.slice(-KEPT).map(({ term, command }, i, { length }) => ({
      index: lastIndex(log) - length + i + 1,
      term,
      text: nameOf(command),
      isWrite: isWrite(command),
    })),
  };
}

/** Returns the running leader with the highest term or, without one, the server that is closest to being elected. */
export function hubOf(world: World): NodeState | undefined {
  const rank = (node: NodeState) => ["preCandidate", "candidate", "leader"].indexOf(node.stateName);
  return serversOf(world)
    .filter((node) => raftOf(node) && rank(node) >= 0)
    .toSorted(
      (a, b) =>
        rank(b) - rank(a) ||
        raftOf(b)!.currentTerm - raftOf(a)!.currentTerm ||
        raftOf(b)!.poll - raftOf(a)!.poll,
    )[0];
}

/** Creates a metric that follows the tour and passes it to `draw`. */
export function tourMetric<Facts>(
  id: string,
  draw: (world: World, tour: Tour, erased: Erased) => Illustration<Facts> | null,
): VisualMetric<History> {
  return {
    id,
    current: true,
    start: () => ({
      bookings: [],
      applied: {},
      confirmed: {},
      requests: {},
      leaders: [],
      erased: {},
    }),
    observe: record,
    read: () => [],
    figure: (history, world) =>
      draw(
        world,
        {
          show: history.confirmed[NEXT]?.city ?? null,
          clients: clients.all(world).map((node) => clientOf(node, history, world.time)),
          leaders: history.leaders,
        },
        history.erased,
      ),
  };
}

/** Two groups of servers, such as two majorities, which may share members. */
export interface Groups {
  readonly servers: readonly NodeId[];
  readonly groups: readonly { readonly label: string; readonly members: readonly NodeId[] }[];
}
