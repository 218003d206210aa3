/** Close-ups of where the two clients will go, of the count toward a majority, and of a conflict. */
import {
  compareTags,
  defineChecks,
  formatSeconds,
  formatValue,
  majority,
  nodeSelectors,
  valueColor,
  type Card,
  type NodeId,
  type Siblings,
} from "#sdk";
import type { StoreClientContext } from "./client.ts";
import type { StoreMessage } from "./messages.ts";
import type { ReplicaContext } from "./state.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, StoreMessage>();
const replicas = nodeSelectors<ReplicaContext>("replica");
const clients = nodeSelectors<StoreClientContext>("client");

const FRIENDS = ["c1", "c2"];
const EMBLEMS = new Map([
  ["Zoo", "lion"],
  ["Park", "deciduous-tree"],
  ["Lake", "sailboat"],
]);

function placeOf(value: string): Card {
  return { value, emblem: EMBLEMS.get(value) ?? "world-map", epoch: valueColor(value) };
}

interface Meeting {
  /** The value that each client last read or wrote, unless a request has failed since. */
  readonly places: Readonly<Record<NodeId, string>>;
  /** How each client's latest request went. */
  readonly results: Readonly<Record<NodeId, Card>>;
  readonly wasStale: boolean;
  /** Whether a running replica has returned an error. */
  readonly wasRefused: boolean;
}

const withResult = (state: Meeting, client: NodeId, result: Card): Meeting => ({
  ...state,
  results: { ...state.results, [client]: result },
});

function guarantee(title: string, violation: string | false): Card {
  return violation
    ? { title, emblem: "cross-mark", severity: "bad", stamp: violation }
    : { title, emblem: "check-mark-button", severity: "good", stamp: "so far" };
}

/** Shows where each client thinks that they'll meet, and whether a stale read or an error has violated C or A. */
export const meeting = defineMetric<Meeting>({
  id: "meeting",
  start: () => ({ places: {}, results: {}, wasStale: false, wasRefused: false }),
  on: {
    call: (state, { node }) => withResult(state, node, { stamp: "waiting" }),
    return(state, { node, time, data: { operation, outcome, value, began } }, world) {
      if (outcome !== "ok") {
        const answered = clients.getContext(world.node(node))?.last?.answered === true;
        const stamp = answered ? "error" : "no answer";
        const wasRefused = state.wasRefused || answered;
        const { [node]: _, ...places } = state.places;
        return withResult({ ...state, places, wasRefused }, node, { severity: "bad", stamp });
      }
      const place = formatValue(operation.f === "read" ? value : operation.value);
      const places = operation.key === "x" ? { ...state.places, [node]: place } : state.places;
      return withResult({ ...state, places }, node, {
        stamp: `took ${formatSeconds(time - began)}`,
      });
    },
    remark: (state, { node }) =>
      withResult({ ...state, wasStale: true }, node, { severity: "bad", stamp: "stale" }),
  },
  read: () => [],
  figure({ places, results, wasStale, wasRefused }) {
    const [hers, his] = FRIENDS.map((id) => places[id]);
    const sign = hers === undefined || his === undefined ? "vs." : hers === his ? "=" : "≠";
    const friends = FRIENDS.map((id, i): Card => ({
      title: id,
      ...(places[id] === undefined ? { value: "?", state: "open" } : placeOf(places[id])),
      ...results[id],
      ...(i === 1 && { link: { sign } }),
    }));
    const cards = [
      ...friends,
      guarantee("Consistent", wasStale && "violated"),
      guarantee("Available", wasRefused && "violated"),
    ];
    return { type: "cards", title: "Will they meet?", rows: [{ cards }] };
  },
});

/** The replicas that have answered the query for a client's latest request, starting with its coordinator. */
interface Count {
  /** The request's number, or null until its coordinator sends a query. */
  readonly op: number | null;
  readonly heard: readonly NodeId[];
  readonly refused: boolean;
}

/** Counts the replicas that each client's coordinator has heard from in CP mode, against a majority. */
export const headCount = defineMetric<Readonly<Record<NodeId, Count>>>({
  id: "majority",
  start: () => ({}),
  on: {
    // A new request starts from zero, even if it never reaches a replica.
    call: (counts, { node }) => ({ ...counts, [node]: { op: null, heard: [], refused: false } }),
    send: {
      Query: (counts, { client, op }, { node }) =>
        counts[client]?.op === op
          ? counts
          : { ...counts, [client]: { op, heard: [node], refused: false } },
    },
    deliver: {
      QueryReply(counts, { client, op }, { peer }) {
        const count = counts[client];
        if (count?.op !== op || count.heard.includes(peer)) return counts;
        return { ...counts, [client]: { ...count, heard: [...count.heard, peer] } };
      },
    },
    log: {
      refused: (counts, { client }) =>
        counts[client] ? { ...counts, [client]: { ...counts[client], refused: true } } : counts,
    },
  },
  read: () => [],
  figure(counts, world) {
    const names = replicas.names(world);
    const needed = majority(names.length);
    const cards = FRIENDS.map((id): Card => {
      const { heard = [], refused = false } = counts[id] ?? {};
      return {
        title: `${id}’s request`,
        tone: "client",
        tokensPerLine: 3,
        value: `${heard.length} of ${names.length}`,
        tokens: names.map((text) =>
          heard.includes(text) ? { text, severity: "good" } : { text, state: "open" },
        ),
        ...(heard.length >= needed
          ? { emblem: "thumbs-up", severity: "good", stamp: "majority" }
          : refused
            ? { emblem: "thumbs-down", severity: "bad", stamp: "too few" }
            : heard.length > 0
              ? { emblem: "hourglass-not-done", severity: "warning", stamp: "waiting" }
              : { state: "idle" }),
      };
    });
    return { type: "cards", title: `Who answered? It takes ${needed}.`, rows: [{ cards }] };
  },
});

/** Shows the two newest versions of x that any replica has had, with their tags and the replicas that hold them now. */
export const rivals = defineMetric<Siblings>({
  id: "rivals",
  start: () => [],
  step(known, { node }) {
    const fresh = (replicas.getContext(node)?.copies["x"] ?? []).filter(({ tag }) =>
      known.every((other) => compareTags(tag, other.tag) !== 0),
    );
    if (fresh.length === 0) return known;
    return [...known, ...fresh].toSorted((a, b) => compareTags(a.tag, b.tag)).slice(-2);
  },
  read: () => [],
  figure(versions, world) {
    const cards = versions.map(({ value, tag }, i): Card => {
      const tokens = replicas.all(world).map((node) => {
        const held = replicas.contextOrDisk(node).copies?.["x"] ?? [];
        return held.some((version) => compareTags(version.tag, tag) === 0)
          ? { text: node.spec.id, epoch: valueColor(formatValue(value)) }
          : ({ text: node.spec.id, state: "open" } as const);
      });
      return {
        title: `version ${tag.counter}, from ${tag.by}`,
        ...placeOf(formatValue(value)),
        tokens,
        tokensPerLine: 3,
        ...(tokens.every((token) => "state" in token) && { state: "gone", stamp: "erased" }),
        ...(i === 1 && { link: { sign: "vs." } }),
      };
    });
    return { type: "cards", title: "Who has which plan?", rows: [{ cards }] };
  },
});
