/** The four guarantees in words, and how it is told that one was broken. */
import type { NodeId } from "../../../kernel/behavior.ts";
import type { Proof } from "../../../protocols/judging.ts";

interface Texts {
  readonly title: string;
  readonly eli5: string;
  /** What `client` had met of `key` before, `server` lacks. */
  readonly broken: (client: NodeId, key: string, server: NodeId) => Pick<Proof, "eli5" | "expert">;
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
