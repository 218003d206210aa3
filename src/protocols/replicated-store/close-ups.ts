/** A close-up of where the two clients will go. */
import {
  defineChecks,
  formatSeconds,
  formatValue,
  nodeSelectors,
  valueColor,
  type Card,
  type NodeId,
} from "#sdk";
import type { StoreClientContext } from "./client.ts";
import type { StoreMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, StoreMessage>();
export const clients = nodeSelectors<StoreClientContext>("client");

const FRIENDS = ["c1", "c2"];
const EMBLEMS = new Map([
  ["Zoo", "lion"],
  ["Park", "deciduous-tree"],
  ["Lake", "sailboat"],
]);

function placeOf(value: string): Card {
  return { value, emblem: EMBLEMS.get(value) ?? "world-map", epoch: valueColor(value) };
}

export interface Meeting {
  /** The value that each client last read or wrote, unless a failed request has put it in doubt. */
  readonly places: Readonly<Record<NodeId, string>>;
  /** How each client's latest request went. */
  readonly results: Readonly<Record<NodeId, Card>>;
  /** How long each client waited for its latest successful request, such as “0.2 s.” */
  readonly waits: Readonly<Record<NodeId, string>>;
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
  start: () => ({ places: {}, results: {}, waits: {}, wasStale: false, wasRefused: false }),
  on: {
    call: (state, { node }) => withResult(state, node, { stamp: "waiting" }),
    return(state, { node, time, data: { operation, outcome, value, began } }, world) {
      if (outcome !== "ok") {
        const answered = clients.getContext(world.node(node))?.last?.answered === true;
        const stamp = answered ? "error" : "no answer";
        const wasRefused = state.wasRefused || answered;
        const { [node]: _, ...others } = state.places;
        // A write that definitely failed leaves the plan as it was.
        const places = operation.f === "write" && outcome === "fail" ? state.places : others;
        return withResult({ ...state, places, wasRefused }, node, { severity: "bad", stamp });
      }
      const place = formatValue(operation.f === "read" ? value : operation.value);
      const places = operation.key === "x" ? { ...state.places, [node]: place } : state.places;
      const waits = { ...state.waits, [node]: formatSeconds(time - began) };
      return withResult({ ...state, places, waits }, node, { stamp: `took ${waits[node]}` });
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
