/** What a consumer group can rely on. Plain subscribers are promised nothing, and an event may be processed twice. */
import { defineChecks, violated, type ObservedEvent } from "#sdk";
import { invariantInfo, proofs, type InGroup, type logEvents } from "./text.ts";

const { defineInvariant } = defineChecks<typeof logEvents>();

/** An offset for each group and partition. */
type Offsets = Readonly<Record<string, number>>;

const keyOf = ({ group, partition }: InGroup) => `${group} ${partition}`;
const offsetIn = (offsets: Offsets, at: InGroup) => offsets[keyOf(at)] ?? 0;

/** Follows the first offset that a group has not processed. */
const advance = (next: Offsets, at: InGroup): Offsets =>
  at.offset === offsetIn(next, at) ? { ...next, [keyOf(at)]: at.offset + 1 } : next;

const broken = (
  how: keyof typeof proofs,
  known: Offsets,
  at: InGroup,
  event: ObservedEvent<"log">,
) =>
  violated({
    ...proofs[how](event.node, at, offsetIn(known, at)),
    nodes: [event.node],
    events: [event.id],
  });

const noneSkipped = defineInvariant<Offsets>({
  ...invariantInfo.noneSkipped,
  start: () => ({}),
  on: {
    log: {
      processed: advance,
      assigned: (next, at, event) =>
        at.offset > offsetIn(next, at) ? broken("skipped", next, at, event) : next,
    },
  },
});

const inOrder = defineInvariant<Offsets>({
  ...invariantInfo.inOrder,
  start: () => ({}),
  on: {
    log: {
      processed: (next, at, event) =>
        at.offset > offsetIn(next, at) ? broken("early", next, at, event) : advance(next, at),
    },
  },
});

const offsetsGrow = defineInvariant<Offsets>({
  ...invariantInfo.offsetsGrow,
  start: () => ({}),
  on: {
    log: {
      committed: (last, at, event) =>
        at.offset < offsetIn(last, at)
          ? broken("back", last, at, event)
          : { ...last, [keyOf(at)]: at.offset },
    },
  },
});

export const monitors = [noneSkipped, inOrder, offsetsGrow];
