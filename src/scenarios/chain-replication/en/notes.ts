/** What servers and master tell of themselves. For a child, friends in a row pass a note along, and a teacher decides the row. */
import type { NodeId } from "../../../kernel/behavior.ts";
import { formatValue } from "../../../kernel/operation.ts";
import type { LogEvents } from "../../../protocols/notes.ts";
import { plural } from "../../../text/plural.ts";
import type { Update } from "../replica.ts";

export const PAPER = "van Renesse & Schneider 2004, §3";
export const LEASES = "Gray & Cheriton 1989";

export const logEvents = {
  stored: (server, { seq, key, value }: Update) => ({
    eli5: `${server} copies ${formatValue(value)} from the note.`,
    expert: `${server} stores update ${seq}: ${key} = ${formatValue(value)}.`,
    mark: formatValue(value),
    weight: "detail",
  }),
  committed: (tail, { seq, key, value }: Update) => ({
    eli5: `${tail} is the last in the row, so everybody has ${formatValue(value)} now.`,
    expert: `The tail ${tail} commits update ${seq}: ${key} = ${formatValue(value)}.`,
    source: PAPER,
  }),
  resent: (server, { to, count }: { to: NodeId; count: number }) => ({
    eli5: `${server} is not sure that ${to} has every note, and passes them on again.`,
    expert: `${server} sends its Sent list to ${to}: ${plural(count, "{n} update", "{n} updates")}.`,
    source: PAPER,
  }),
  "lease-over": (server) => ({
    eli5: `${server} has not heard from the teacher for a while, and stops answering questions.`,
    expert: `The lease of ${server} has ended. It may answer no reads until it has a new one.`,
    source: LEASES,
  }),
  removed: (_, { servers }: { servers: readonly NodeId[] }) => ({
    eli5: `The teacher takes ${servers.join(" and ")} out of the row.`,
    expert: `After 3 s without a heartbeat, the master removes ${servers.join(" and ")} from the chain.`,
    source: PAPER,
    weight: "turn",
  }),
  added: (_, { server }: { server: NodeId }) => ({
    eli5: `The teacher puts ${server} at the end of the row.`,
    expert: `The master extends the chain with ${server}.`,
    source: PAPER,
    weight: "turn",
  }),
  joined: (server, { from }: { from: NodeId }) => ({
    eli5: `${server} has copied the whole notebook of ${from}.`,
    expert: `${server} replaces its replica with a copy from ${from} and starts serving.`,
    source: PAPER,
  }),
} satisfies LogEvents;
