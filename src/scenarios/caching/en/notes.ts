/**
 * What nodes tell of themselves. For a child, the database is the cook of a school, who knows what there is for lunch; the cache is the board
 * at the door, and the web servers are the children who want to know.
 */
import type { NodeId } from "../../../kernel/behavior.ts";
import { formatValue } from "../../../kernel/operation.ts";
import type { LogEvents } from "../../../protocols/notes.ts";
import { KEY } from "../messages.ts";

interface Value {
  readonly value: unknown;
}

const NISHTALA = "Nishtala 2013";

export const logEvents = {
  missed: (_, { by }: { readonly by: NodeId }) => ({
    eli5: `The board is empty. ${by} takes a ticket and runs to the cook.`,
    expert: `${KEY} is not in the cache. ${by} gets a lease and loads it from the database.`,
    source: `${NISHTALA} §3.2.1`,
  }),
  refused: (_, { value, by }: Value & { readonly by: NodeId }) => ({
    eli5: `${by} wants to write “${formatValue(value)}” on the board, but its ticket is no longer good.`,
    expert: `The cache refuses ${KEY} = ${formatValue(value)} from ${by}: its lease is from before the last write or restart.`,
    source: `${NISHTALA} §3.2.1`,
    weight: "turn",
  }),
  deleted: (_, { value }: Value) => ({
    eli5: `“${formatValue(value)}” is wiped off the board.`,
    expert: `The cache deletes its copy ${KEY} = ${formatValue(value)}.`,
    source: `${NISHTALA} §2`,
  }),
  expired: (_, { value }: Value) => ({
    eli5: `“${formatValue(value)}” has faded: the chalk lasts only for a while.`,
    expert: `The time to live of ${KEY} = ${formatValue(value)} is over.`,
    source: "memcached, protocol.txt",
  }),
  "kept-back": (_, { value }: Value) => ({
    eli5: `“${formatValue(value)}” stands on the board. The cook does not know it yet.`,
    expert: `The cache confirms ${KEY} = ${formatValue(value)} before the database has it.`,
    weight: "detail",
  }),
  committed: (_, { value, version }: Value & { readonly version: number }) => ({
    eli5: `The cook writes down: “${formatValue(value)}”.`,
    expert: `The database commits ${KEY} = ${formatValue(value)} as version ${version}.`,
    weight: "detail",
  }),
  bypassed: (node) => ({
    eli5: `${node} cannot see the board and asks the cook.`,
    expert: `The cache does not answer ${node} in time. It asks the database, and does not set what it gets.`,
    weight: "detail",
  }),
} satisfies LogEvents;
