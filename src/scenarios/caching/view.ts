/** How nodes and messages show. */
import { describeOperation, printValue } from "../../kernel/operation.ts";
import { ruleOn } from "../../kernel/settings.ts";
import type { Cell } from "../../sdk/view/view.ts";
import { outcomeOf } from "../../protocols/client-view.ts";
import { inMemory, legendOf, messageView, onDisk, presenterOf } from "../../protocols/look.ts";
import type { MessageLooks, ModeLook } from "../../protocols/look.ts";
import { plural } from "../../text/plural.ts";
import type { Cache } from "./cache.ts";
import type { Database } from "./database.ts";
import { help } from "./en/help.ts";
import { notes } from "./en/notes.ts";
import { KEY, LEASE, type CachingMessage, type Copy } from "./messages.ts";
import type { WebServer } from "./web-server.ts";

const web: ModeLook = { role: "web server", tone: "client", shape: "rounded", means: "web server" };
const loading: ModeLook = { ...web, tone: "candidate", means: "waits for the database" };
const cache: ModeLook = { role: "empty", tone: "follower", shape: "square", means: "cache" };
const clean = { ...cache, role: "filled", ring: "ttl" };
const db: ModeLook = { role: "database", tone: "leader", shape: "hexagon", means: "database" };

const value = (message: Pick<Copy, "value">) => `${KEY} = ${printValue(message.value)}`;

const looks: MessageLooks<CachingMessage> = {
  Get: { glyph: "diamond", tone: "client", label: `get ${KEY}`, means: "asks the cache" },
  Hit: { glyph: "circle", tone: "follower", label: value, means: "answer of the cache" },
  Miss: { glyph: "circle", tone: "follower", label: "miss" },
  Wait: { glyph: "circle", tone: "follower", label: "wait" },
  Set: { glyph: "square", tone: "client", label: (m) => `set ${value(m)}`, means: "sets a copy" },
  Delete: { glyph: "cross", tone: "client", label: `delete ${KEY}`, means: "deletes a copy" },
  Deleted: { glyph: "circle", tone: "follower", label: "deleted" },
  Put: { glyph: "square", tone: "client", label: (m) => `write ${value(m)}` },
  Stored: { glyph: "circle", tone: "follower", label: "done" },
  Query: { glyph: "triangle", tone: "candidate", label: `query ${KEY}`, means: "query" },
  Row: { glyph: "circle", tone: "leader", label: value, means: "answer of the database" },
  Update: { glyph: "square", tone: "candidate", label: (m) => `write ${value(m)}`, means: "write" },
  Updated: { glyph: "circle", tone: "leader", label: "written" },
};

export const legend = legendOf([{ web, loading, cache, db }], looks);

/** Each version has its own colour. */
function cells(copy?: Copy | null): Cell[] {
  if (!copy) return [];
  const cell = { text: `${KEY}=${printValue(copy.value)}`, column: KEY };
  if (copy.version === null) return [{ ...cell, settled: false, title: "only the cache has it" }];
  return [{ ...cell, settled: true, epoch: copy.version, title: `version ${copy.version}` }];
}

const shared = { notes, help, message: messageView(looks) };

export const presenters = {
  client: presenterOf<WebServer>({
    ...shared,
    modes: { idle: web, busy: web, "busy.loading": loading },
    view({ op, operation, queue, last }, mode) {
      const caption = mode === "idle" ? outcomeOf({ last }) : `${describeOperation(operation!)} …`;
      const waiting = inMemory({ waiting: queue.map(describeOperation).join(", ") || null });
      return { ...(caption && { caption }), fields: [...onDisk({ operations: op }), ...waiting] };
    },
  }),
  cache: presenterOf<Cache>({
    ...shared,
    modes: { empty: cache, clean, dirty: { ...cache, role: "dirty" } },
    view({ copy, loader, last, voided, ...settings }) {
      const fields = inMemory({ "last lease": last, "void up to": voided });
      if (copy || !loader || !ruleOn(settings, LEASE)) return { cells: cells(copy), fields };
      const state = loader.lease > voided ? "valid" : "void";
      return { caption: `${loader.id}’s lease: ${state}`, fields };
    },
  }),
  database: presenterOf<Database, Database>({
    ...shared,
    modes: { idle: db, busy: db },
    view: ({ row, running }) => ({
      cells: cells(row),
      caption: running === 0 ? "idle" : plural(running, "{n} query", "{n} queries"),
      fields: inMemory({ queries: running }),
    }),
    down: ({ row }) => ({ cells: cells(row) }),
  }),
};
