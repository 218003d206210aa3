/** How nodes and messages show. */
import {
  describeOperation,
  formatValue,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  describeLastOutcome,
  plural,
  createRenderer,
  ruleOn,
  type Cell,
  type MessageStyles,
  type StateStyle,
} from "#sdk";
import type { Cache } from "./cache.ts";
import type { Database } from "./database.ts";
import { help, logEvents } from "./text.ts";
import { KEY, LEASE, type CachingMessage, type Copy } from "./messages.ts";
import type { WebServer } from "./web-server.ts";

const web: StateStyle = {
  role: "web server",
  tone: "client",
  shape: "rounded",
  legend: "web server",
};
const loading: StateStyle = { ...web, tone: "candidate", legend: "waits for the database" };
const cache: StateStyle = { role: "empty", tone: "follower", shape: "square", legend: "cache" };
const clean = { ...cache, role: "filled", ring: "ttl" };
const db: StateStyle = { role: "database", tone: "leader", shape: "hexagon", legend: "database" };

const value = (message: Pick<Copy, "value">) => `${KEY} = ${formatValue(message.value)}`;

const styles: MessageStyles<CachingMessage> = {
  Get: { glyph: "diamond", tone: "client", label: `get ${KEY}`, legend: "asks the cache" },
  Hit: { glyph: "circle", tone: "follower", label: value, legend: "answer of the cache" },
  Miss: { glyph: "circle", tone: "follower", label: "miss" },
  Wait: { glyph: "circle", tone: "follower", label: "wait" },
  Set: { glyph: "square", tone: "client", label: (m) => `set ${value(m)}`, legend: "sets a copy" },
  Delete: { glyph: "cross", tone: "client", label: `delete ${KEY}`, legend: "deletes a copy" },
  Deleted: { glyph: "circle", tone: "follower", label: "deleted" },
  Put: { glyph: "square", tone: "client", label: (m) => `write ${value(m)}` },
  Stored: { glyph: "circle", tone: "follower", label: "done" },
  Query: { glyph: "triangle", tone: "candidate", label: `query ${KEY}`, legend: "query" },
  Row: { glyph: "circle", tone: "leader", label: value, legend: "answer of the database" },
  Update: {
    glyph: "square",
    tone: "candidate",
    label: (m) => `write ${value(m)}`,
    legend: "write",
  },
  Updated: { glyph: "circle", tone: "leader", label: "written" },
};

export const legend = createLegend([{ web, loading, cache, db }], styles);

/** Each version has its own colour. */
function cells(copy?: Copy | null): Cell[] {
  if (!copy) return [];
  const cell = { text: `${KEY}=${formatValue(copy.value)}`, column: KEY };
  if (copy.version === null) return [{ ...cell, settled: false, title: "only the cache has it" }];
  return [{ ...cell, settled: true, epoch: copy.version, title: `version ${copy.version}` }];
}

const shared = { logEvents, help, message: createMessageRenderer(styles) };

export const renderers = {
  client: createRenderer<WebServer>({
    body: "server",
    ...shared,
    stateStyles: { idle: web, busy: web, "busy.loading": loading },
    view({ op, operation, queue, last }, stateName) {
      const caption =
        stateName === "idle" ? describeLastOutcome({ last }) : `${describeOperation(operation!)} …`;
      const waiting = inMemory({ waiting: queue.map(describeOperation).join(", ") || null });
      return { ...(caption && { caption }), fields: [...onDisk({ operations: op }), ...waiting] };
    },
  }),
  cache: createRenderer<Cache>({
    body: "cache",
    ...shared,
    stateStyles: { empty: cache, clean, dirty: { ...cache, role: "dirty" } },
    view({ copy, loader, last, voided, ...settings }) {
      const fields = inMemory({ "last lease": last, "void up to": voided });
      if (copy || !loader || !ruleOn(settings, LEASE)) return { cells: cells(copy), fields };
      const state = loader.lease > voided ? "valid" : "void";
      return { caption: `${loader.id}’s lease: ${state}`, fields };
    },
  }),
  database: createRenderer<Database, Database>({
    body: "database",
    ...shared,
    stateStyles: { idle: db, busy: db },
    view: ({ row, running }) => ({
      cells: cells(row),
      caption: running === 0 ? "idle" : plural(running, "{n} query", "{n} queries"),
      fields: inMemory({ queries: running }),
    }),
    down: ({ row }) => ({ cells: cells(row) }),
  }),
};
