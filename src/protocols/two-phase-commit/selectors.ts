/** Two-phase commit as an onlooker sees it: for what is checked and measured of it, and for set-ups that begin at a present state. */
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

/** Where a process stands in a transaction. */
export interface Position {
  readonly tx: Tx;
  readonly decision: Decision | null;
}

/** Where a process stands after a step, in each transaction that it knows; nothing when the step has left it there. */
export function positionsOf(step: StepView): readonly Position[] {
  const now = positions(coordinatorIn(step.node), participantIn(step.node));
  const was = positions(coordinators.contextBefore(step), participants.contextBefore(step));
  return now === was ? [] : now;
}

const NOWHERE: readonly Position[] = [];
const known = new WeakMap<object, readonly Position[]>();

/** States are immutable, and so each list of transactions is looked at once. */
function positions(
  coordinator: CoordinatorContext | null,
  participant: ParticipantContext | null,
): readonly Position[] {
  const list = coordinator?.transactions ?? participant?.entries;
  if (!list) return NOWHERE;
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

/** The transactions that a participant holds locks for. */
export function preparedOf(context: ParticipantContext): readonly Tx[] {
  return context.entries.filter(isPrepared).map(({ tx }) => tx);
}

// ── Whether anything is wrong ─────────────────────────────────────────────────────────────────────────────────

/** Whether a step is a failure, or a hand's that may be one. */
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
