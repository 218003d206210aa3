/** What the nodes tell of themselves. For a child, a teacher writes news into books, and teams read them with bookmarks. */
import type { LogEvents } from "../../../protocols/notes.ts";
import type { Entry, Position } from "../messages.ts";

export const KAFKA = "Kreps, Narkhede & Rao 2011";
export const GROUPS = "Kafka documentation, KafkaConsumer";

/** A group’s place in the log. */
export type InGroup = Position & Readonly<{ group: string }>;
/** `lag`: how many events the partition has from that offset on. */
type Commit = InGroup & Readonly<{ member: string; lag: number }>;

/** `P0 P2`. */
export const partitionNames = (partitions: readonly number[]): string =>
  partitions.map((p) => `P${p}`).join(" ");

export const logEvents = {
  appended: (_, { key, partition, offset }: Entry) => ({
    eli5: `The teacher writes ${key}’s news on page ${offset} of book P${partition}.`,
    expert: `The broker appends ${key}’s event to P${partition} at offset ${offset}.`,
    weight: "detail",
  }),
  notified: (node, { key }: Entry) => ({
    eli5: `${node} hears ${key}’s news.`,
    expert: `${node} receives ${key}’s event and sends no acknowledgement.`,
    weight: "detail",
  }),
  processed: (node, { key, partition, offset }: Entry & InGroup) => ({
    eli5: `${node} has read ${key}’s news on page ${offset} of book P${partition}.`,
    expert: `${node} has processed ${key}’s event, offset ${offset} of P${partition}.`,
    weight: "detail",
  }),
  committed: (_, { member, group, partition, offset }: Commit) => ({
    eli5: `${member} has the bookmark in book P${partition} moved to page ${offset}.`,
    expert: `${member} has committed offset ${offset} of P${partition} for the group ${group}.`,
    weight: "detail",
  }),
  fenced: (_, { member, partition }: Commit) => ({
    eli5: `${member} may not move the bookmark. Its turn with book P${partition} was over.`,
    expert: `The broker refuses ${member}’s commit for P${partition}: it belongs to an old assignment.`,
    source: GROUPS,
    weight: "turn",
  }),
  removed: (_, { member }: { readonly member: string }) => ({
    eli5: `The teacher has waited long enough. ${member} is out of the team.`,
    expert: `${member} has not reported in time. The broker removes it from its group.`,
    source: GROUPS,
    weight: "turn",
  }),
  joins: (node, { keeps }: { readonly keeps: readonly number[] }) => ({
    eli5: `${node} asks which books to read, ${keeps.length > 0 ? "and keeps its own for now" : "with empty hands"}.`,
    expert: `${node} joins the rebalance and keeps ${partitionNames(keeps) || "no partition"}.`,
    source: "KIP-429",
  }),
  rebalanced: (_, { group, generation }: Readonly<{ group: string; generation: number }>) => ({
    eli5: `The teacher hands out the books to the team ${group}.`,
    expert: `All members of ${group} have joined. The broker sends the assignments of generation ${generation}.`,
    source: GROUPS,
    weight: "turn",
  }),
  assigned: (node, { partition, offset }: InGroup) => ({
    eli5: `${node} gets book P${partition}. The bookmark is at page ${offset}.`,
    expert: `${node} takes over P${partition} at the committed offset, ${offset}.`,
    source: GROUPS,
  }),
} satisfies LogEvents;
