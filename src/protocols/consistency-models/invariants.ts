/** The checks for sequential and causal consistency. The SDK provides linearizability and convergence. */
import {
  defineChecks,
  disksSurvive,
  formatValue,
  violated,
  assuming,
  HOLDS,
  notChecked,
  type Monitor,
  type CheckResult,
} from "#sdk";
import { invariantInfo, verdicts } from "./text.ts";
import {
  contradicts,
  observed,
  proofOf,
  untraceable,
  type Access,
  type Question,
} from "./observed.ts";

const { defineMonitor } = defineChecks();

interface Checked {
  readonly accesses: readonly Access[];
  readonly result: CheckResult;
}

/**
 * Creates the monitor for sequential or causal consistency (see `observed.ts`). It checks after each successful read,
 * because a write can't contradict anything until it's read. After a read that can't be traced to its write, the
 * monitor keeps looking for violations but no longer claims that there are none.
 */
export function consistency(question: Question, guaranteed: () => boolean): Monitor {
  const monitor = defineMonitor<Checked>({
    id: question,
    ...invariantInfo[question],
    guaranteed,
    start: () => ({ accesses: [], result: HOLDS }),
    step(state, { events }) {
      if (state.result.verdict === "violated") return state;
      const accesses = events.reduce(observed, state.accesses);
      if (accesses === state.accesses) return state;
      const read = accesses.find(
        ({ writes, outcome, ended }) => !writes && outcome === "ok" && ended! >= events[0]!.id,
      );
      if (!read) return { ...state, accesses };
      if (contradicts(question, accesses))
        return {
          accesses,
          result: violated(describeViolation(question, proofOf(question, accesses))).result,
        };
      const reason = state.result === HOLDS ? untraceable(read, accesses) : null;
      return { accesses, result: reason === null ? state.result : notChecked(reason) };
    },
    check: ({ result }) => result,
  });
  return assuming(monitor, disksSurvive);
}

/** Describes an operation, as in `c1 read y = nothing`. */
function describeAccess({ client, writes, key, value }: Access): string {
  return `${client} ${writes ? "wrote" : "read"} ${key} = ${formatValue(value)}`;
}

function describeViolation(question: Question, proof: readonly Access[]) {
  const description = proof.map(describeAccess).join("; ");
  const events = proof.flatMap(({ call, ended }) => (ended === null ? [call] : [call, ended]));
  return {
    nodes: [...new Set(proof.map(({ client }) => client))],
    events: events.toSorted((a, b) => a - b),
    ...(question === "causal"
      ? verdicts.notCausal(description, proof.length)
      : verdicts.notSequential(description, proof.length)),
  };
}
