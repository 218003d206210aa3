/** Close-ups of how safe each photo is, and of what each replication mode costs. */
import {
  defineChecks,
  formatSeconds,
  formatValue,
  nodeSelectors,
  plural,
  SECOND,
  valueColor,
  type Card,
  type Micros,
  type NodeId,
  type Outcome,
  type World,
} from "#sdk";
import type { ReplicationMessage } from "./messages.ts";
import { logOf, SERVER } from "./selectors.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, ReplicationMessage>();
const servers = nodeSelectors(SERVER);

const EMBLEMS = new Map([
  ["Puppy", "dog-face"],
  ["Wedding", "woman-with-veil"],
  ["Beach", "beach-with-umbrella"],
  ["Cake", "birthday-cake"],
]);
const emblemOf = (photo: string) => EMBLEMS.get(photo) ?? "framed-picture";

/** The most photos that a close-up has room for. */
const MAX_SHOWN = 3;

interface Request {
  readonly client: NodeId;
  readonly op: number;
}

const holdersOf = (world: World, { client, op }: Request) =>
  servers
    .all(world)
    .filter((node) => logOf(node).findLast((entry) => entry.client === client && entry.op === op));

interface Upload extends Request {
  readonly photo: string;
  readonly outcome: Outcome | null;
}

function verdictOf({ outcome }: Upload, stored: number, reachable: number): Card {
  if (outcome !== "ok") return { state: "open", stamp: outcome === null ? "saving" : "not saved" };
  if (stored === 0) return { state: "gone", severity: "bad", stamp: "lost" };
  if (reachable === 0) return { severity: "bad", stamp: "stranded" };
  const stamp = plural(reachable, "{n} copy", "{n} copies");
  return { severity: reachable === 1 ? "warning" : "good", stamp };
}

/** Shows the latest uploads, each with the servers whose logs hold it. A crashed server is struck through. */
export const uploads = defineMetric<readonly Upload[]>({
  id: "uploads",
  start: () => [],
  on: {
    call(all, { node: client, data: { op, operation } }) {
      if (operation.f !== "write") return all;
      const upload = { client, op, photo: formatValue(operation.value), outcome: null };
      return [...all, upload].slice(-MAX_SHOWN);
    },
    return: (all, { node, data: { op, outcome } }) =>
      all.map((one) => (one.client === node && one.op === op ? { ...one, outcome } : one)),
  },
  read: () => [],
  figure(all, world) {
    const cards = all.map((upload): Card => {
      const holders = holdersOf(world, upload);
      const running = holders.filter(({ status }) => status !== "crashed");
      const epoch = valueColor(upload.photo);
      return {
        title: upload.photo,
        emblem: emblemOf(upload.photo),
        epoch,
        tokens: servers.all(world).map((node) => ({
          text: node.spec.id,
          ...(running.includes(node)
            ? { epoch }
            : { state: holders.includes(node) ? "gone" : "open" }),
        })),
        ...verdictOf(upload, holders.length, running.length),
      };
    });
    return { type: "cards", title: "Who has each photo?", rows: [{ cards }] };
  },
});

const MODES = { asynchronous: "Async", "semi-synchronous": "Semi-sync", synchronous: "Sync" };

interface Cost {
  readonly photo: string;
  readonly took: Micros;
  readonly copies: number;
}

interface Costs {
  /** How many servers had each client's latest write when the primary replied. */
  readonly copies: Readonly<Record<NodeId, number>>;
  readonly byMode: Readonly<Record<string, Cost>>;
}

/** Shows the latest successful write in each mode: how long it took, and its copies when it was acknowledged. */
export const costs = defineMetric<Costs>({
  id: "costs",
  start: () => ({ copies: {}, byMode: {} }),
  on: {
    send: {
      ClientReply: (state, { op }, { peer: client }, world) => ({
        ...state,
        copies: { ...state.copies, [client]: holdersOf(world, { client, op }).length },
      }),
    },
    return(state, { node, time, data: { operation, outcome, began } }, { settings }) {
      if (operation.f !== "write" || outcome !== "ok") return state;
      const photo = formatValue(operation.value);
      const cost = { photo, took: time - began, copies: state.copies[node]! };
      return { ...state, byMode: { ...state.byMode, [settings.parameters["replication"]!]: cost } };
    },
  },
  read: () => [],
  figure({ byMode }, world) {
    const longest = Math.max(...Object.values(byMode).map(({ took }) => took));
    const cards = Object.entries(MODES).map(([mode, title]): Card => {
      const cost = byMode[mode];
      if (!cost) return { title, value: "?", state: "open" };
      const { photo, took, copies } = cost;
      const emblem = emblemOf(photo);
      return {
        title,
        epoch: valueColor(photo),
        value: formatSeconds(took),
        meter: { value: took, max: longest },
        tokens: servers
          .all(world)
          .map((_, i) => ({ emblem, ...(i >= copies && { state: "open" }) })),
        severity: copies === 1 ? "warning" : "good",
        stamp: plural(copies, "{n} copy", "{n} copies"),
      };
    });
    return { type: "cards", title: "The wait for “Saved,” and what it buys", rows: [{ cards }] };
  },
});

/** The times of the latest write, in simulated µs. Each is null until it happens. */
interface Risk extends Request {
  readonly began: Micros;
  readonly saved: Micros | null;
  /** When a second server had the write. */
  readonly copied: Micros | null;
}

/** Shows how long the latest write's client waited, and how long the write then had only one copy. */
export const risk = defineMetric<Risk | null>({
  id: "risk",
  start: () => null,
  on: {
    call: (last, { node, time, data: { op, operation } }) =>
      operation.f === "write" ? { client: node, op, began: time, saved: null, copied: null } : last,
    return: (last, { node, time, data: { op, outcome } }) =>
      last?.client === node && last.op === op && outcome === "ok" ? { ...last, saved: time } : last,
  },
  step: (last, _, world) =>
    last?.copied === null && holdersOf(world, last).length > 1
      ? { ...last, copied: world.time }
      : last,
  read: () => [],
  figure(last, { time }) {
    if (!last) return null;
    const saved = last.saved ?? time;
    const bar = (label: string, value: Micros) => ({ label, value, text: formatSeconds(value) });
    return {
      type: "bars",
      title: "Wait, or risk the photo?",
      direction: "rows",
      max: SECOND,
      bars: [
        { ...bar(`${last.client} waits`, saved - last.began), severity: "warning" },
        {
          ...bar("“Saved,” with one copy", Math.max(0, (last.copied ?? time) - saved)),
          severity: "bad",
        },
      ],
    };
  },
});
