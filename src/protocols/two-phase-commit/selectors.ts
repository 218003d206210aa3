/** Reads the state of two-phase commit from the world, for invariants, metrics, and presets. */
import { nodeSelectors, anyFault, type StepView, type Micros, type World } from "#sdk";
import type { CoordinatorConfig, CoordinatorContext } from "./coordinator-state.ts";
import type { Decision, Tx } from "./messages.ts";
import { isPrepared, type ParticipantContext } from "./participant-state.ts";

export const COORDINATOR = "coordinator";
export const PARTICIPANT = "participant";

const coordinators = nodeSelectors<CoordinatorContext>(COORDINATOR);
const participants = nodeSelectors<ParticipantContext>(PARTICIPANT);

export const coordinatorIn = coordinators.getContext;
export const { getContext: participantIn, names: participantsOf } = participants;

/** A node's decision on a transaction, or null if it has none yet. */
export interface Position {
  readonly tx: Tx;
  readonly decision: Decision | null;
}

/** Returns a node's position on each transaction that it knows, or nothing if the step didn't change them. */
export function positionsOf(step: StepView): readonly Position[] {
  const now = positions(coordinatorIn(step.node), participantIn(step.node));
  const was = positions(coordinators.contextBefore(step), participants.contextBefore(step));
  return now === was ? [] : now;
}

const NO_POSITIONS: readonly Position[] = [];
const known = new WeakMap<object, readonly Position[]>();

/** Contexts are immutable, so the result is cached for each list of transactions. */
function positions(
  coordinator: CoordinatorContext | null,
  participant: ParticipantContext | null,
): readonly Position[] {
  const list = coordinator?.transactions ?? participant?.entries;
  if (!list) return NO_POSITIONS;
  let found = known.get(list);
  if (!found) {
    found =
      coordinator?.transactions.map(({ tx, decision }) => ({ tx, decision })) ??
      participant!.entries.map(({ tx, status }) => ({
        tx,
        decision: status === "commit" || status === "abort" ? status : null,
      }));
    known.set(list, found);
  }
  return found;
}

/** Returns the transactions for which a participant holds locks. */
export function preparedOf(context: ParticipantContext): readonly Tx[] {
  return context.entries.filter(isPrepared).map(({ tx }) => tx);
}

// ── Faults ────────────────────────────────────────────────────────────────────────────────────────────────────

/** Returns whether a step is a fault, or an intervention that might be one. */
export function isFault(step: StepView): boolean {
  return step.events.some(
    ({ type, data }) =>
      type === "crash" ||
      type === "restart" ||
      type === "pause" ||
      type === "resume" ||
      type === "drop" ||
      (type === "intervention" && data.what.type !== "client"),
  );
}

/** How long the coordinator waits for votes, in simulated µs. */
export function voteTimeoutOf(world: World): Micros {
  return (coordinators.one(world).spec.config as CoordinatorConfig).voteTimeout;
}

/** Describes any fault, including a link that is slow enough to make a timeout fire by mistake. */
export function timingFault(world: World): string | null {
  return anyFault(world, { maxDelay: Math.floor(voteTimeoutOf(world) / 3) });
}
