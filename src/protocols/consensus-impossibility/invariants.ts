/** Checks the safety properties of consensus. Termination has no check, because a finite run can't violate it. */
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

/** The checks remember this many of the latest instances. */
const REMEMBERED = 128;

/** What a check knows about each recent instance. Instances begin in order, so the map's first key is the oldest. */
interface Recent<T> {
  readonly instances: ReadonlyMap<number, T>;
  readonly missed: string | null;
}

const memory = {
  start: () => ({ instances: new Map(), missed: null }),
  missed: ({ missed }: Recent<unknown>) => missed,
};

const isForgotten = ({ instances }: Recent<unknown>, instance: number): boolean =>
  instances.size === REMEMBERED && instance < instances.keys().next().value!;

function remember<T>(state: Recent<T>, instance: number, value: T): Recent<T> {
  return { ...state, instances: withBoundedEntry(state.instances, instance, value, REMEMBERED) };
}

function skip<T>(state: Recent<T>, node: NodeId, instance: number): Recent<T> {
  const missed = `${node} decided instance ${instance} so late that the check had discarded it`;
  return { ...state, missed };
}

type Decisions = Recent<{ readonly node: NodeId; readonly value: Bit; readonly id: EventId }>;

function checkAgreement(
  state: Decisions,
  { instance, value }: RoundData,
  { node, id }: ObservedEvent<"log">,
) {
  if (isForgotten(state, instance)) return skip(state, node, instance);
  const earlier = state.instances.get(instance);
  if (!earlier) return remember(state, instance, { node, value, id });
  if (earlier.value === value) return state;
  return violated({
    ...verdicts.split(earlier, { node, value }),
    nodes: [earlier.node, node],
    events: [earlier.id, id],
  });
}

export const agreement = defineInvariant<Decisions>({
  ...invariantInfo.agreement,
  ...memory,
  assumes: [disksSurvive],
  on: { log: { decided: checkAgreement, learned: checkAgreement } },
});

export const validity = defineInvariant<Recent<readonly Bit[]>>({
  ...invariantInfo.validity,
  ...memory,
  assumes: [disksSurvive],
  on: {
    log: {
      voted(state, { instance, round, value }) {
        const known = state.instances.get(instance) ?? [];
        return round > 1 || known.includes(value) || isForgotten(state, instance)
          ? state
          : remember(state, instance, [...known, value]);
      },
      decided(state, { instance, value }, { node, id }) {
        if (isForgotten(state, instance)) return skip(state, node, instance);
        return state.instances.get(instance)?.includes(value) === false
          ? violated({ ...verdicts.unwanted(node, value), nodes: [node], events: [id] })
          : state;
      },
    },
  },
});
