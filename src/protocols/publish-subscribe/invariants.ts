/** The guarantees for a consumer group. Plain subscribers get no guarantees, and an event may be processed twice. */
import { defineChecks, violated, type ObservedEvent } from "#sdk";
import { invariantInfo, violations, type InGroup, type logEvents } from "./text.ts";

const { defineInvariant } = defineChecks<typeof logEvents>();

/** An offset for each group and partition. */
type Offsets = Readonly<Record<string, number>>;

const keyOf = ({ group, partition }: InGroup) => `${group} ${partition}`;
const offsetIn = (offsets: Offsets, at: InGroup) => offsets[keyOf(at)] ?? 0;

/** Tracks the first offset that a group hasn't processed. */
const advance = (next: Offsets, at: InGroup): Offsets =>
  at.offset === offsetIn(next, at) ? { ...next, [keyOf(at)]: at.offset + 1 } : next;

const violation = (
  how: keyof typeof violations,
  known: Offsets,
  at: InGroup,
  event: ObservedEvent<"log">,
) =>
  violated({
    ...violations[how](event.node, at, offsetIn(known, at)),
    nodes: [event.node],
    events: [event.id],
    ...(how === "skipped" && {
      entries: [{ log: `P${at.partition}`, index: offsetIn(known, at) }],
    }),
  });

const noneSkipped = defineInvariant<Offsets>({
  ...invariantInfo.noneSkipped,
  start: () => ({}),
  on: {
    log: {
      processed: advance,
      assigned: (next, at, event) =>
        at.offset > offsetIn(next, at) ? violation("skipped", next, at, event) : next,
    },
  },
});

const inOrder = defineInvariant<Offsets>({
  ...invariantInfo.inOrder,
  start: () => ({}),
  on: {
    log: {
      processed: (next, at, event) =>
        at.offset > offsetIn(next, at) ? violation("early", next, at, event) : advance(next, at),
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
          ? violation("back", last, at, event)
          : { ...last, [keyOf(at)]: at.offset },
    },
  },
});

export const monitors = [noneSkipped, inOrder, offsetsGrow];
