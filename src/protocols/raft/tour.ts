/** The facts that the pictures of the band's tour share: each server's log, where the show is, and who flew where. */
import {
  formatValue,
  lastIndex,
  nodeSelectors,
  type ClientContext,
  type Illustration,
  type NodeId,
  type NodeState,
  type VisualMetric,
  type World,
} from "#sdk";
import { logIn, raftOf, serversOf } from "./selectors.ts";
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
  /** The city that its last request returned, if that was a read. */
  readonly flewTo: string | null;
}

export interface Tour {
  /** The city of the last booking that was confirmed, to its writer or by a read. */
  readonly show: string | null;
  readonly clients: readonly TourClient[];
  /** Who led each of the latest terms. */
  readonly leaders: readonly { readonly term: number; readonly id: NodeId }[];
}

interface History {
  /** The latest confirmed cities, oldest first. */
  readonly booked: readonly string[];
  /** Each client's latest request, with the cities that were already outdated when it began. */
  readonly requests: Readonly<
    Record<
      NodeId,
      { readonly op: number; readonly isOpen: boolean; readonly outdated: readonly string[] }
    >
  >;
  readonly leaders: Tour["leaders"];
}

/** The most entries, bookings, or terms that a picture gets. */
const KEPT = 7;

const clients = nodeSelectors<ClientContext>("client");

/** Returns the city that a request booked, or that it was the first to read because the writer got no response. */
function confirmedBy(last: ClientContext["last"], { booked }: History): string | null {
  if (last?.outcome !== "ok") return null;
  const { operation, value } = last;
  if (operation.f === "write") return formatValue(operation.value);
  if (operation.f !== "read" || typeof value !== "string") return null;
  return booked.includes(formatValue(value)) ? null : formatValue(value);
}

function record(history: History, node: NodeState): History {
  const { id } = node.spec;
  const term = node.stateName === "leader" ? raftOf(node)?.currentTerm : undefined;
  if (term !== undefined && term > (history.leaders.at(-1)?.term ?? 0))
    return { ...history, leaders: [...history.leaders, { term, id }].slice(-KEPT) };
  const client = clients.getContext(node);
  if (!client) return history;
  const { op, last } = client;
  const [known, isOpen] = [history.requests[id], node.calls.length > 0];
  if (known ? known.op === op && known.isOpen === isOpen : !isOpen) return history;
  const confirmed = known?.isOpen ? confirmedBy(last, history) : null;
  const booked = confirmed === null ? history.booked : [...history.booked, confirmed].slice(-KEPT);
  const outdated = isOpen ? booked.filter((city) => city !== booked.at(-1)) : known!.outdated;
  return { ...history, booked, requests: { ...history.requests, [id]: { op, isOpen, outdated } } };
}

function requestText({ f, value }: NonNullable<ClientContext["operation"]>): string {
  if (f === "read") return "Where to?";
  if (f === "write") return `Book ${formatValue(value)}…`;
  if (f === "members") return "New list…";
  return `${f === "add" ? "Add" : "Remove"} ${String(value)}…`;
}

function clientOf(node: NodeState, { requests }: History): TourClient {
  const { id } = node.spec;
  const { operation, last } = clients.getContext(node) ?? {};
  const quiet = { id, flewTo: null };
  if (operation && node.calls.length > 0)
    return { ...quiet, says: requestText(operation), state: "waiting" };
  if (!last) return { ...quiet, says: node.status === "crashed" ? "Offline" : null, state: "idle" };
  const { f, value } = last.operation;
  if (last.outcome !== "ok")
    return { ...quiet, says: f === "write" ? "Did it work?" : "No answer", state: "failed" };
  if (f !== "read")
    return {
      ...quiet,
      says: f === "write" ? `Booked ${formatValue(value)}` : "Done!",
      state: "served",
    };
  const city = formatValue(last.value);
  const state = requests[id]?.outdated.includes(city) ? "misled" : "served";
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
      isWrite: command.is === "operation" && command.operation.f === "write",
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
  draw: (world: World, tour: Tour) => Illustration<Facts>,
): VisualMetric<History> {
  return {
    id,
    current: true,
    start: () => ({ booked: [], requests: {}, leaders: [] }),
    observe: (history, { node }) => (node ? record(history, node) : history),
    read: () => [],
    figure: (history, world) =>
      draw(world, {
        show: history.booked.at(-1) ?? null,
        clients: clients.all(world).map((node) => clientOf(node, history)),
        leaders: history.leaders,
      }),
  };
}

/** Two groups of servers, such as two majorities, which may share members. */
export interface Groups {
  readonly servers: readonly NodeId[];
  readonly groups: readonly { readonly label: string; readonly members: readonly NodeId[] }[];
}
