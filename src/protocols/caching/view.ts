/** How the web servers, the cache, the database, and their messages look. */
import {
  createLegend,
  createMessageRenderer,
  createRenderer,
  describeOperation,
  formatValue,
  inMemory,
  onDisk,
  plural,
  ruleOn,
  valueColor,
  type Cell,
  type MessageStyles,
  type NodeView,
  type StateStyle,
} from "#sdk";
import type { Cache } from "./cache.ts";
import type { Database } from "./database.ts";
import { help, logEvents } from "./text.ts";
import { formatLease, KEY, LEASE, type CachingMessage, type Copy } from "./messages.ts";
import type { WebServer } from "./web-server.ts";

const web: StateStyle = {
  role: "web server",
  tone: "client",
  shape: "rounded",
  legend: "web server",
};
const loading: StateStyle = { ...web, tone: "candidate", legend: "waiting for the database" };
const told: StateStyle = { ...web, tone: "leader", legend: "told to wait" };
const cache: StateStyle = { role: "empty", tone: "follower", shape: "square" };
const db: StateStyle = { role: "database", tone: "follower", shape: "hexagon" };

const valueOf = ({ value }: Pick<Copy, "value">) => formatValue(value);
/** Gives a message the color of the value that it carries. */
const varies = (message: Pick<Copy, "value">) => ({ value: valueOf(message) });

const styles: MessageStyles<CachingMessage> = {
  Get: { glyph: "diamond", tone: "client", label: `get ${KEY}` },
  Hit: { glyph: "circle", tone: "follower", label: (m) => `hit · ${valueOf(m)}`, varies },
  Miss: {
    glyph: "circle",
    tone: "candidate",
    label: "miss",
  },
  Wait: { glyph: "ring", tone: "client", label: "wait" },
  Set: {
    glyph: "square",
    tone: "client",
    label: (m) => `set ${valueOf(m)}`,
    varies,
  },
  Delete: { glyph: "cross", tone: "client", label: `delete ${KEY}` },
  Deleted: { glyph: "circle", tone: "client", label: "deleted" },
  Put: { glyph: "square", tone: "client", label: (m) => `write ${valueOf(m)}`, varies },
  Stored: { glyph: "circle", tone: "client", label: "done" },
  Query: { glyph: "triangle", tone: "candidate", label: `query ${KEY}` },
  Row: { glyph: "circle", tone: "follower", label: valueOf, varies },
  Update: { glyph: "square", tone: "client", label: (m) => `write ${valueOf(m)}`, varies },
  Updated: { glyph: "circle", tone: "client", label: "written" },
};

export const legend = createLegend([{ web, loading, told }], styles);

/** Returns a dish as a picture, and as a row for layouts that have no room for pictures. */
function dish(value: string, pending = false): Required<Pick<NodeView, "photos" | "rows">> {
  const subject = value === "soup" || value === "spaghetti" ? value : "dish";
  return { photos: [{ value, label: value, subject, pending }], rows: [{ value, pending }] };
}

/** Returns a stored value for the canvas, and as a cell for the state table. */
function contents(copy?: Copy | null, expires?: string) {
  if (!copy) return { rows: [], cells: [] };
  const value = valueOf(copy);
  const settled = copy.version !== null;
  const title = settled ? `version ${copy.version}` : "dirty: only the cache has it";
  const cell: Cell = {
    text: `${KEY}=${value}`,
    column: KEY,
    settled,
    title,
    epoch: valueColor(value),
  };
  return {
    photos: dish(value, !settled).photos,
    rows: [{ value, title, pending: !settled, ...(expires && { expires }) }],
    cells: [cell],
  };
}

type Status = Pick<NodeView, "caption" | "severity" | "rows" | "photos">;

/** Returns what a web server is doing, and the value that it's writing or that it last read or wrote. */
function webStatus(server: WebServer, stateName: string): Status {
  const { operation, last, lease } = server;
  if (stateName === "idle") {
    if (!last) return {};
    if (last.outcome !== "ok") return { caption: `${last.operation.f} timed out`, severity: "bad" };
    const wrote = last.operation.f === "write";
    const value = formatValue(wrote ? last.operation.value : last.value);
    return { ...dish(value), caption: `${wrote ? "wrote" : "read"} ${value}` };
  }
  if (operation?.f === "write") {
    const value = formatValue(operation.value);
    const caption = stateName === "busy.deleting" ? "deleting the copy" : `writing ${value}`;
    return { ...dish(value, true), caption };
  }
  if (stateName !== "busy.loading")
    return { caption: stateName === "busy.waiting" ? "told to wait" : "asking the cache" };
  if (lease === null) return { caption: "skips the cache" };
  return { caption: ruleOn(server, LEASE) ? "has a lease" : "querying" };
}

/** Returns the state of the cache's latest lease, or why its copy is at risk. */
function cacheStatus({ copy, loader, revoked, ...settings }: Cache): Status {
  if (copy?.version === null) return { caption: "dirty", severity: "warning" };
  if (!ruleOn(settings, LEASE) || copy || !loader) return {};
  if (loader.lease > revoked) return { caption: "lease is valid" };
  return "refused" in loader
    ? { caption: `refused ${formatValue(loader.refused)}`, severity: "warning" }
    : { caption: "lease revoked", severity: "warning" };
}

/** With more queries than this at the same time, the database is drawn as overloaded. */
const MANY_QUERIES = 20;
/** The number of queries that fills the database's queue: one from each server in the largest crowd. */
const FULL_QUEUE = 100;

const shared = { logEvents, help, message: createMessageRenderer(styles) };

const webRenderer = createRenderer<WebServer>({
  body: "server",
  room: { rows: 1 },
  ...shared,
  stateStyles: { idle: web, busy: web, "busy.loading": loading, "busy.waiting": told },
  view: (server, stateName) => ({
    ...webStatus(server, stateName),
    fields: [
      ...onDisk({ operations: server.op }),
      ...inMemory({ waiting: server.queue.map(describeOperation).join(", ") || null }),
    ],
  }),
});

const cacheRenderer = createRenderer<Cache>({
  body: "cache",
  room: { rows: 1 },
  ...shared,
  stateStyles: {
    empty: cache,
    clean: { ...cache, role: "filled" },
    dirty: { ...cache, role: "dirty" },
  },
  view: (state, stateName) => ({
    ...contents(state.copy, stateName === "clean" ? "ttl" : undefined),
    ...cacheStatus(state),
    fields: inMemory({
      "last lease": formatLease(state.last),
      "revoked up to": formatLease(state.revoked),
    }),
  }),
});

/**
 * Returns the renderers. With `crowded`, there's no room for pictures, and the web servers that are waiting for a query
 * line up at the database.
 */
export const renderersFor = (crowded: boolean) => ({
  client: crowded ? webRenderer : { ...webRenderer, room: { photos: 1 } },
  cache: cacheRenderer,
  database: createRenderer<Database, Database>({
    body: "database",
    room: crowded ? { rows: 1, queue: FULL_QUEUE } : { photos: 1 },
    ...shared,
    stateStyles: { idle: db, busy: db },
    view: ({ row, running }) => ({
      ...contents(row),
      // A lone query isn't waiting behind anything.
      ...(crowded && { queue: { length: running > 1 ? running : 0, items: [valueOf(row)] } }),
      ...(running > MANY_QUERIES && { overloaded: true, severity: "bad" }),
      caption: running === 0 ? "idle" : plural(running, "{n} query", "{n} queries"),
      fields: inMemory({ queries: running }),
    }),
    down: ({ row }) => contents(row),
  }),
});
