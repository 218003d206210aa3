/** What servers tell of themselves: to a child, cafés that each have a notice board; a session is a card in one’s pocket. */
import type { NodeId } from "../../../kernel/behavior.ts";
import { formatValue } from "../../../kernel/operation.ts";
import type { LogEvents } from "../../../protocols/notes.ts";
import type { Tag } from "../../../structures/siblings.ts";
import { formatVector, type VersionVector } from "../../../structures/version-vector.ts";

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
