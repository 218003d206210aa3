/** The text that this protocol shows to learners. */
import {
  formatValue,
  formatVector,
  type LogEvents,
  type NodeId,
  type ViolationEvidence,
  type Rule,
  type Tag,
  type VersionVector,
} from "#sdk";
import {
  MONOTONIC_READS,
  MONOTONIC_WRITES,
  READ_YOUR_WRITES,
  WRITES_FOLLOW_READS,
} from "./guarantees.ts";

// What servers tell of themselves: to a child, cafés that each have a notice board; a session is a card in one’s pocket.

const SOURCE = "Terry and others 1994";

interface Accepted {
  readonly client: NodeId;
  readonly op: number;
  readonly key: string;
  readonly value: unknown;
  readonly stamp: Tag;
}
interface Behind {
  readonly client: NodeId;
  readonly f: string;
  readonly seen: VersionVector;
  readonly needs: VersionVector;
}

export const logEvents = {
  accepted: (node, { client, key, value, stamp }: Accepted) => ({
    eli5: `${node} puts up a note for ${client}: “${key} ${formatValue(value)}”. It is number ${stamp.counter}.`,
    expert: `${node} accepts ${key} = ${formatValue(value)} from ${client} as its write ${stamp.counter}, higher than all that it has seen.`,
    source: SOURCE,
  }),
  behind: (node, { client, f, seen, needs }: Behind) => ({
    eli5: `${node} looks at the card of ${client}. There are notes that ${node} does not have yet, so it phones the others first.`,
    expert: `${node} has seen ${formatVector(seen)}, but the session of ${client} needs ${formatVector(needs)}. The ${f} waits.`,
    source: SOURCE,
  }),
  learnt: (node, { from, keys }: { readonly from: NodeId; readonly keys: readonly string[] }) => ({
    eli5:
      keys.length === 0
        ? `${node} hears from ${from} nothing that it needs.`
        : `${node} copies from ${from} what is new: ${keys.join(", ")}.`,
    expert:
      keys.length === 0
        ? `${node} learns from ${from} of writes that newer ones have replaced here.`
        : `Anti-entropy: ${node} gets newer values of ${keys.join(", ")} from ${from}.`,
    source: SOURCE,
    weight: "event",
  }),
  woke: (node, { seen }: { readonly seen: VersionVector }) => ({
    eli5: `${node} opens again. Its board is as it was.`,
    expert: `${node} restarts from disk and has seen ${formatVector(seen)}.`,
    weight: "detail",
  }),
} satisfies LogEvents;

// The four guarantees in words, and how it is told that one was broken.

interface Texts {
  readonly title: string;
  readonly eli5: string;
  /** What `client` had met of `key` before, `server` lacks. */
  readonly broken: (
    client: NodeId,
    key: string,
    server: NodeId,
  ) => Pick<ViolationEvidence, "eli5" | "expert">;
}

export const guaranteeTexts: Readonly<Record<string, Texts>> = {
  "read-your-writes": {
    title: "Read your writes: a session reads what it has written",
    eli5: "You find your own note at every café.",
    broken: (client, key, server) => ({
      eli5: `${client} has put up a note about ${key}, but at ${server} it is not there.`,
      expert: `${client} has written ${key}, but the answer from ${server} is older than that write.`,
    }),
  },
  "monotonic-reads": {
    title: "Monotonic reads: a session never goes back to an older value",
    eli5: "After you have seen a note, you never see an older one.",
    broken: (client, key, server) => ({
      eli5: `${client} has seen a newer note about ${key} than the one at ${server}.`,
      expert: `${client} has read a newer value of ${key} than ${server} returns now.`,
    }),
  },
  "writes-follow-reads": {
    title: "Writes follow reads: a write is nowhere without what its writer had read",
    eli5: "An answer hangs only where the question hangs, too.",
    broken: (client, key, server) => ({
      eli5: `The note of ${client} hangs at ${server}, but the note about ${key} that it answers does not.`,
      expert: `${server} has a write of ${client}, but not the value of ${key} that ${client} had read before.`,
    }),
  },
  "monotonic-writes": {
    title: "Monotonic writes: a session’s writes stay in order everywhere",
    eli5: "The second note comes after the first one, on every board.",
    broken: (client, key, server) => ({
      eli5: `${server} has the later note of ${client} without the earlier one about ${key}.`,
      expert: `${server} has a write of ${client}, but not the write of ${key} that ${client} had made before.`,
    }),
  },
};

// What each guarantee is for, and what history knows it by.

const source = "Terry and others 1994";

export const rules: readonly Rule[] = [
  {
    id: READ_YOUR_WRITES.id,
    label: "read your writes",
    eli5: "Where you look, your own notes hang already. Without it you may look for your note and not find it.",
    expert:
      "A read needs a server that covers the session’s write vector. Off: any server answers, also one that lacks the session’s own writes.",
    source,
    realWorld:
      "MediaWiki keeps it: after an edit it remembers in the session how far the primary was, and reads only from a replica that has caught up (ChronologyProtector). Rails sends a session’s reads to the primary for two seconds after a write, which helps only while replicas are no further behind.",
  },
  {
    id: MONOTONIC_READS.id,
    label: "monotonic reads",
    eli5: "What you have seen once you see everywhere. Without it a note may be gone at the next café.",
    expert:
      "A read needs a server that covers the session’s read vector. Off: a later read may return an older value.",
    source,
    realWorld:
      "ZooKeeper keeps it: a server refuses a client that has seen a later transaction than the server has, and logs that the “client must try another server”.",
  },
  {
    id: WRITES_FOLLOW_READS.id,
    label: "writes follow reads",
    eli5: "Your answer hangs only where the question hangs, too. Without it others read an answer to nothing.",
    expert:
      "A write needs a server that covers the session’s read vector. Off: others may see the write without what its writer had read before.",
    source,
    realWorld:
      "MongoDB’s sessions keep all four guarantees only with the read concern and the write concern “majority” (its documentation).",
  },
  {
    id: MONOTONIC_WRITES.id,
    label: "monotonic writes",
    eli5: "Your second note comes after your first one, on every board. Without it the first one may win.",
    expert:
      "A write needs a server that covers the session’s write vector. Off: it may get a lower number than the session’s earlier write, and lose to it.",
    source,
    realWorld:
      "Azure Cosmos DB keeps it within a session, and sessions are its default. Web servers behind a load balancer must hand the session token on themselves (its documentation).",
  },
];
