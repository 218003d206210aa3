/** Collects the facts for the picture of the cafeteria: who holds which dish and which lease. */
import {
  defineChecks,
  nodeSelectors,
  ruleOn,
  type Illustration,
  type Micros,
  type NodeId,
  type Settings,
  type VisualMetric,
} from "#sdk";
import { LEASE_TIMEOUT, type Cache } from "./cache.ts";
import { QUERY, type Database } from "./database.ts";
import { LEASE, SINGLE_FLIGHT, type CachingMessage, type Lease } from "./messages.ts";
import type { logEvents } from "./text.ts";
import type { WebServer } from "./web-server.ts";
import { notWriteBack } from "./writes.ts";

export interface Kiosk {
  readonly id: NodeId;
  /** The dish that the server is writing, or that it last read or wrote. */
  readonly dish: string | null;
  readonly doing: "idle" | "reading" | "writing" | "read" | "wrote" | "timed out";
  /** The number of its lease, counting from 1, until the cache has seen its answer. */
  readonly lease: number | null;
  /** The number of the lease that the cache last sent it, even if that is still in flight. */
  readonly granted: number | null;
  /** Whether its acknowledged write was lost in a crash. */
  readonly isLost: boolean;
  /** Whether its read missed a write that was stored before the read began. */
  readonly isOld: boolean;
}

export interface Cafeteria {
  readonly kiosks: readonly Kiosk[];
  readonly copy: string | null;
  readonly isDirty: boolean;
  readonly policy: "cache-aside" | "write-through" | "write-back";
  readonly onMiss: "query" | "lease";
  readonly refused: Refusal | null;
  /** Whether a crash emptied the cache, and nothing has been stored since. */
  readonly isWiped: boolean;
  /** Whether the last copy expired, and nothing has been stored since. */
  readonly isExpired: boolean;
  /** The number of queries that the database has received, if the picture should count them. */
  readonly queries?: number;
  readonly menu: string;
  /** The answers that the database has looked up but not yet sent. */
  readonly answers: readonly Answer[];
  /** The first valid lease, or null if leases aren't checked. */
  readonly validFrom: number | null;
  /** The valid lease that other readers wait for, and until when. */
  readonly loader: { readonly lease: number; readonly from: Micros; readonly until: Micros } | null;
  /** Every message of the latest read or write, if the picture should number them. */
  readonly route?: readonly Hop[];
  /** The IDs of the messages that make up a race, in order, if the picture should number them. */
  readonly order?: readonly number[];
}

export interface Hop {
  readonly id: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: CachingMessage["type"];
  readonly dish: string | null;
}

/** A value that the cache refused, with its sender and the number of its lease. */
interface Refusal {
  readonly dish: string;
  readonly by: NodeId;
  readonly lease: number | null;
}

interface Answer {
  readonly to: NodeId;
  readonly dish: string;
  /** When the query started, and when its answer is due to leave. */
  readonly from: Micros;
  readonly until: Micros;
}

interface Notes {
  readonly issued: number;
  readonly revoked: number;
  readonly issuedAt: Micros;
  readonly held: readonly { readonly by: NodeId; readonly lease: Lease; readonly number: number }[];
  readonly answers: readonly Answer[];
  readonly refused: Refusal | null;
  /** The sender and the lease of the last value that reached the cache. */
  readonly offered: Omit<Refusal, "dish">;
  readonly isWiped: boolean;
  readonly isExpired: boolean;
  readonly queries: number;
  /** The web server whose write reached the cache last. */
  readonly writer: NodeId | null;
  /** The last write that the database or a write-back cache stored. */
  readonly latest: { readonly value: unknown; readonly at: Micros } | null;
  /** The web servers whose last operation was a read that missed that write. */
  readonly behind: readonly NodeId[];
  readonly hops: readonly Hop[];
  readonly order: readonly number[];
}

/** The most web servers that the picture has room for. */
const SHOWN = 3;
/** The most messages that one read or write needs if nothing fails. */
const MAX_HOPS = 5;
/** The four messages of the race between a reader and a writer. */
const RACE = ["Query", "Update", "Delete", "Set"];
const webs = nodeSelectors<WebServer>("client");
const caches = nodeSelectors<Cache>("cache");

/** Returns the dish on the database's disk. */
export const dishOn = (disk: Readonly<Record<string, unknown>>): string =>
  String((disk["row"] as Database["row"] | undefined)?.value);

export const rulesIn = (settings: Settings): Pick<Cafeteria, "policy" | "onMiss"> => ({
  policy: settings.parameters["policy"] as Cafeteria["policy"],
  onMiss: ruleOn(settings, LEASE) ? "lease" : "query",
});

export const cafeteria = defineChecks<typeof logEvents, CachingMessage>().defineMetric<Notes>({
  id: "cafeteria",
  start: () => ({
    issued: 0,
    revoked: 0,
    issuedAt: 0,
    held: [],
    answers: [],
    refused: null,
    offered: { by: "", lease: null },
    isWiped: false,
    isExpired: false,
    queries: 0,
    writer: null,
    latest: null,
    behind: [],
    hops: [],
    order: [],
  }),
  on: {
    call: (notes) => ({ ...notes, hops: [] }),
    send: {
      Miss: (notes, { lease }, { peer: by, time }) => ({
        ...notes,
        issued: notes.issued + 1,
        issuedAt: time,
        held: [
          ...notes.held.filter((one) => one.by !== by),
          { by, lease, number: notes.issued + 1 },
        ].slice(-SHOWN),
        refused: null,
      }),
      Row: (notes, _, { peer }) => ({
        ...notes,
        answers: notes.answers.filter(({ to }) => to !== peer),
      }),
    },
    deliver: {
      Query: (notes, _, { peer: to, time }, world) => ({
        ...notes,
        queries: notes.queries + 1,
        answers: [
          ...notes.answers,
          { to, dish: dishOn(world.node("db").disk), from: time, until: time + QUERY },
        ].slice(-SHOWN),
      }),
      Put: (notes, _, { peer: writer }) => ({ ...notes, writer, isWiped: false, isExpired: false }),
      Set: (notes, { lease }, { peer: by }) => ({
        ...notes,
        refused: null,
        isWiped: false,
        isExpired: false,
        offered: { by, lease: notes.held.find((one) => one.lease === lease)?.number ?? null },
        held: notes.held.filter((one) => one.lease !== lease),
      }),
    },
    log: {
      expired: (notes) => ({ ...notes, isExpired: true }),
      deleted: (notes) => ({ ...notes, revoked: notes.issued }),
      refused: (notes, { value }) => ({
        ...notes,
        refused: { ...notes.offered, dish: String(value) },
      }),
      committed: (notes, { value }, { time }, { settings }) =>
        notWriteBack(settings) ? { ...notes, latest: { value, at: time } } : notes,
      "kept-back": (notes, { value }, { time }) => ({ ...notes, latest: { value, at: time } }),
    },
    return(notes, { node, data: { operation, value, began } }) {
      const { latest } = notes;
      const isOld = operation.f === "read" && latest && latest.at < began && latest.value !== value;
      const others = notes.behind.filter((id) => id !== node);
      return { ...notes, behind: isOld ? [...others, node].slice(-SHOWN) : others };
    },
    crash(notes, { node }) {
      if (node === "cache")
        return { ...notes, revoked: notes.issued, refused: null, isWiped: true };
      return node === "db" ? { ...notes, answers: [] } : notes;
    },
  },
  step(notes, { events }, { nodes }) {
    if (nodes.length > SHOWN + 2) return notes;
    const sent = events.flatMap((event): Hop[] => {
      if (event.type !== "send") return [];
      const message = event.data.message as CachingMessage;
      const dish = "value" in message ? String(message.value) : null;
      return [{ id: event.message, from: event.node!, to: event.peer!, type: message.type, dish }];
    });
    if (sent.length === 0) return notes;
    const racing = sent.filter(({ type }) => RACE.includes(type)).map(({ id }) => id);
    return {
      ...notes,
      hops: [...notes.hops, ...sent].slice(0, MAX_HOPS),
      order: [...notes.order, ...racing].slice(0, RACE.length),
    };
  },
  read: () => [],
  figure(notes, world): Illustration<Cafeteria> | null {
    if (webs.all(world).length > SHOWN) return null;
    const { issued, revoked, issuedAt, held, answers, refused, writer, behind } = notes;
    const cache = caches.getContext(caches.one(world));
    const copy = cache?.copy ? String(cache.copy.value) : null;
    const menu = dishOn(world.node("db").disk);
    const { policy } = world.settings.parameters;
    const hasLeases = ruleOn(world.settings, LEASE) && policy === "cache-aside";
    const kiosks = webs.all(world).map((node): Kiosk => {
      const { id } = node.spec;
      const server = webs.getContext(node);
      const blank = { id, dish: null, lease: null, granted: null, isLost: false, isOld: false };
      if (!server?.operation) return { ...blank, doing: "idle" };
      const { operation, last } = server;
      const isDone = last?.operation === operation;
      if (isDone && last.outcome !== "ok") return { ...blank, doing: "timed out" };
      const writes = operation.f === "write";
      const value = writes ? operation.value : isDone ? last.value : null;
      const dish = typeof value === "string" ? value : null;
      const ticket = held.find(({ by, lease }) => by === id && lease === server.lease);
      return {
        id,
        dish,
        doing: isDone ? (writes ? "wrote" : "read") : writes ? "writing" : "reading",
        lease: hasLeases && ticket ? ticket.number : null,
        granted: hasLeases ? (held.find(({ by }) => by === id)?.number ?? null) : null,
        isLost:
          policy === "write-back" &&
          id === writer &&
          isDone &&
          writes &&
          dish !== copy &&
          dish !== menu,
        isOld: isDone && behind.includes(id),
      };
    });
    const isLoading =
      hasLeases && ruleOn(world.settings, SINGLE_FLIGHT) && !!cache?.loader && issued > revoked;
    return {
      type: "illustration",
      name: "caching/cafeteria",
      title: "What’s for lunch?",
      facts: {
        kiosks,
        copy,
        isDirty: cache?.copy?.version === null,
        ...rulesIn(world.settings),
        refused,
        isWiped: notes.isWiped,
        isExpired: notes.isExpired,
        menu,
        answers,
        validFrom: hasLeases && cache ? revoked + 1 : null,
        loader: isLoading
          ? { lease: issued, from: issuedAt, until: issuedAt + LEASE_TIMEOUT }
          : null,
      },
    };
  },
});

const cafeteriaWith = (
  id: string,
  extra: (notes: Notes) => Partial<Cafeteria>,
): VisualMetric<Notes> => ({
  ...cafeteria,
  id,
  figure(notes, world) {
    const picture = cafeteria.figure!(notes, world) as Illustration<Cafeteria> | null;
    return picture && { ...picture, facts: { ...picture.facts, ...extra(notes) } };
  },
});

/** Draws the cafeteria with the whole route of the latest read or write. */
export const route = cafeteriaWith("route", ({ hops }) => ({ route: hops }));
/** Draws the cafeteria with the steps of a race numbered as they are in the table. */
export const numbered = cafeteriaWith("numbered", ({ order }) => ({ order }));
/** Draws the cafeteria with a count of the database's queries. */
export const orders = cafeteriaWith("orders", ({ queries }) => ({ queries }));

/** Draws the cafeteria in a short strip, for two runs in which the cache crashes. */
export const crashStrip: VisualMetric<Notes> = {
  ...cafeteria,
  id: "crash-strip",
  figure(notes, world) {
    const picture = cafeteria.figure!(notes, world) as Illustration<Cafeteria> | null;
    return picture && { ...picture, name: "caching/crash", title: "Is it still spaghetti day?" };
  },
};
