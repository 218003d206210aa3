/** The safety of consensus. Termination has no judge: no run that ends can show that they never decide. */
import {
  defineChecks,
  disksSurvive,
  withBoundedEntry,
  violated,
  type EventId,
  type ObservedEvent,
  type NodeId,
} from "#sdk";
import { invariantInfo, verdicts, type logEvents, type RoundData } from "./text.ts";
import type { Bit } from "./round.ts";

const { defineInvariant } = defineChecks<typeof logEvents>();

/** So many instances are remembered. */
const KEPT = 16;

type Decisions = ReadonlyMap<
  number,
  { readonly node: NodeId; readonly value: Bit; readonly id: EventId }
>;

function agrees(
  first: Decisions,
  { instance, value }: RoundData,
  { node, id }: ObservedEvent<"log">,
) {
  const earlier = first.get(instance);
  if (!earlier) return withBoundedEntry(first, instance, { node, value, id }, KEPT);
  if (earlier.value === value) return first;
  return violated({
    ...verdicts.split(earlier, { node, value }),
    nodes: [earlier.node, node],
    events: [earlier.id, id],
  });
}

export const agreement = defineInvariant<Decisions>({
  ...invariantInfo.agreement,
  assumes: [disksSurvive],
  start: () => new Map(),
  on: { log: { decided: agrees, learned: agrees } },
});

export const validity = defineInvariant<ReadonlyMap<number, readonly Bit[]>>({
  ...invariantInfo.validity,
  assumes: [disksSurvive],
  start: () => new Map(),
  on: {
    log: {
      voted(inputs, { instance, round, value }) {
        // A node that lags far behind votes in an instance whose other inputs are forgotten.
        if (instance <= Math.max(...inputs.keys()) - KEPT) return inputs;
        const known = inputs.get(instance) ?? [];
        return round > 1 || known.includes(value)
          ? inputs
          : withBoundedEntry(inputs, instance, [...known, value], KEPT);
      },
      decided: (inputs, { instance, value }, { node, id }) =>
        inputs.get(instance)?.includes(value) === false
          ? violated({ ...verdicts.unwanted(node, value), nodes: [node], events: [id] })
          : inputs,
    },
  },
});
