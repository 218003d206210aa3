/** The text that this protocol shows to learners. */
import {
  disksSurvive,
  workloadParameter,
  integerRange,
  type InvariantInfo,
  type LogEvents,
  type Parameter,
  type Rule,
} from "#sdk";
import type { Entry, Position } from "./messages.ts";
import { FENCE } from "./broker.ts";
import { COMMIT_AFTER } from "./consumer.ts";

// What the nodes tell of themselves. For a child, a teacher writes news into books, and teams read them with bookmarks.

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

// What the promises are called, and what is said when one is broken.

const assumes = [disksSurvive];

export const invariantInfo = {
  noneSkipped: {
    id: "none-skipped",
    title: "No event is skipped",
    eli5: "A consumer that takes over a partition leaves out no event that its group has yet to process.",
    source: KAFKA,
    assumes,
  },
  inOrder: {
    id: "partition-order",
    title: "Order within a partition",
    eli5: "A group processes an event only after all earlier events of the same partition.",
    source: KAFKA,
    assumes,
  },
  offsetsGrow: {
    id: "offsets-grow",
    title: "Committed offsets never go back",
    eli5: "Work that a group has committed stays committed.",
    source: GROUPS,
    assumes,
  },
} satisfies Record<string, InvariantInfo>;

export const proofs = {
  skipped: (node: string, { partition, offset }: InGroup, next: number) => ({
    eli5: `${node} starts at page ${offset}. But nobody in its team has read page ${next}.`,
    expert: `${node} starts P${partition} at offset ${offset}, but its group has not processed offset ${next}.`,
  }),
  early: (node: string, { partition, offset }: InGroup, next: number) => ({
    eli5: `${node} has read page ${offset} before anybody in its team has read page ${next}.`,
    expert: `${node} has processed offset ${offset} of P${partition}, but its group has not processed offset ${next}.`,
  }),
  back: (_: string, { partition, offset }: InGroup, last: number) => ({
    eli5: `The bookmark has moved back from page ${last} to page ${offset}.`,
    expert: `The committed offset of P${partition} has gone back from ${last} to ${offset}.`,
  }),
};

// The two rules about commits, and what history knows them by.

export const rules: readonly Rule[] = [
  {
    id: COMMIT_AFTER,
    label: "commit after processing",
    eli5: "Read the page first, then move the bookmark. Without it a page stays unread if you have to leave.",
    expert:
      "A consumer commits an offset only after it has processed all events before it. Off: it commits first, and a crash skips events.",
    source: GROUPS,
    realWorld:
      "Kafka’s documentation warns that automatic commits give at-least-once delivery only if all records of one poll are processed before the next poll.",
  },
  {
    id: FENCE,
    label: "fence old members",
    eli5: "Only the child whose turn it is may move the bookmark. Without it a child who has slept moves it back.",
    expert:
      "The broker accepts a commit only under the partition’s current assignment. Off: a late commit overwrites a newer one.",
    source: GROUPS,
    realWorld:
      "Kafka’s Java consumer throws a CommitFailedException when the group has already rebalanced and given the partitions to another member.",
  },
];

// What a learner may set.

const plain = (...values: string[]) => values.map((value) => ({ value, label: value }));
const seconds = (...values: number[]) => values.map((n) => ({ value: `${n}s`, label: `${n} s` }));

export const parameters: readonly Parameter[] = [
  {
    id: "rebalancing",
    label: "Rebalancing",
    help: "In a rebalance an eager consumer gives up all its partitions, a cooperative one only those that must move.",
    values: [
      { value: "eager", label: "Eager" },
      { value: "cooperative", label: "Cooperative" },
    ],
  },
  {
    id: "session",
    label: "Session timeout",
    help: "How long the broker waits for a heartbeat before it removes a consumer from its group.",
    values: seconds(3, 10, 45),
    range: { min: "2s", max: "120s" },
  },
  {
    id: "setup",
    label: "Setup time",
    help: "How long a consumer needs to load its data for a partition that it has been given.",
    values: seconds(0, 5),
    range: { min: "0s", max: "60s" },
  },
  {
    id: "batch",
    label: "Batch size",
    help: "How many events a consumer fetches at once. After 2 s of waiting it accepts fewer.",
    values: plain("1", "2", "5"),
    range: integerRange(1, 20),
  },
  {
    ...workloadParameter,
    help: "How often the shop publishes on its own. Normal is about two events per second.",
  },
  {
    id: "consumers",
    label: "Consumers",
    help: "How many consumers the group “mail” has.",
    values: plain("3", "1", "2", "10"),
    atStart: true,
    range: integerRange(1, 16),
  },
  {
    id: "partitions",
    label: "Partitions",
    help: "How many logs the topic is split into. The shop has ten keys, so it fills at most ten.",
    values: plain("3", "1", "2", "10"),
    atStart: true,
    range: integerRange(1, 16),
  },
  {
    id: "others",
    label: "Other subscribers",
    help: "Who else reads the topic: a screen that subscribes without the log, and a second group, “stock”.",
    values: [
      { value: "screen", label: "Screen" },
      { value: "both", label: "Screen and stock" },
      { value: "none", label: "None" },
    ],
    atStart: true,
  },
];
