/** Close-ups of the participants' state diagram, the termination rule, and the count against a majority. */
import {
  figureMetric,
  nodeSelectors,
  valueColor,
  type Card,
  type NodeId,
  type NodeState,
  type Token,
  type World,
} from "#sdk";
import type { ParticipantRecord } from "../two-phase-commit/participant-state.ts";
import { COORDINATOR, PARTICIPANT } from "../two-phase-commit/selectors.ts";
import { EMBLEMS } from "../two-phase-commit/topology.ts";
import { INKS } from "../two-phase-commit/view.ts";
import type { Coordinator } from "./coordinator.ts";
import type { Participant, Progress } from "./participant.ts";
import { isEnough, nextStep, PROTOCOLS } from "./termination.ts";

const participants = nodeSelectors<Participant>(PARTICIPANT);
const coordinators = nodeSelectors<Coordinator>(COORDINATOR);

const STATE_INKS = {
  aborted: INKS.abort,
  abortable: INKS.preAbort,
  uncertain: INKS.undecided,
  committable: INKS.preCommit,
  committed: INKS.commit,
};
type State = keyof typeof STATE_INKS;

const colorOf = (state: State) => ({ epoch: valueColor(STATE_INKS[state]) });
const pieceOf = (id: NodeId): Token => (EMBLEMS[id] ? { emblem: EMBLEMS[id] } : { text: id });

/** Returns the state that a participant has on disk for its latest transaction, or null if it hasn't voted. */
function stateOf({ disk }: NodeState): State | null {
  const record = (disk["log"] as readonly ParticipantRecord[] | undefined)?.at(-1);
  if (!record || record.status === "began") return null;
  if (record.status !== "yes") return record.status === "commit" ? "committed" : "aborted";
  const progress = disk["progress"] as Progress | undefined;
  return progress?.tx === record.tx ? progress.stance : "uncertain";
}

/** Draws the state diagram as a board game, with one piece for each participant. A crashed one is gray. */
export const stateDiagram = figureMetric("states", (world) => {
  const isTwoPhase = world.settings.parameters["protocol"] === PROTOCOLS.two;
  const pieces = participants.all(world).map((node) => {
    const state = stateOf(node);
    const token: Token = {
      ...pieceOf(node.spec.id),
      ...(!participants.getContext(node) && { state: "gone" }),
    };
    return { token, state: state === "abortable" ? "uncertain" : state };
  });
  const square = (state: State, title: string, sign?: "from" | "to"): Card => ({
    title,
    tokens: pieces.filter((piece) => piece.state === state).map(({ token }) => token),
    tokensPerLine: 2,
    ...colorOf(state),
    ...(sign && { link: { sign } }),
  });
  const cards = [
    square("aborted", "abort"),
    square("uncertain", isTwoPhase ? "prepared" : "uncertain", "from"),
    ...(isTwoPhase ? [] : [square("committable", "committable", "to")]),
    square("committed", "commit", "to"),
  ];
  const has = (wanted: State) => pieces.some(({ state }) => state === wanted);
  return {
    type: "cards",
    title: "Where does each one stand?",
    rows: [{ cards }],
    ...(has("aborted") &&
      has("committed") && { below: "That’s only part of a party.", severity: "bad" }),
  };
});

/** Returns the running backup coordinator that has collected the most states. Two-phase commit never has one. */
function backupIn(world: World): Participant | undefined {
  const size = ({ reports }: Participant) => Object.keys(reports).length;
  return participants
    .all(world)
    .flatMap((node) => participants.getContext(node) ?? [])
    .filter(({ started }) => Boolean(started))
    .toSorted((a, b) => size(b) - size(a))[0];
}

/** Returns what a backup has done with the states that it collected. */
function outcomeCard(backup: Participant, world: World): Card {
  const state = stateOf(world.node(backup.id));
  if (state === "aborted") return { value: "abort", emblem: "no-entry", ...colorOf(state) };
  if (state === "committed") return { value: "commit", emblem: "party-popper", ...colorOf(state) };
  const { accepted, attempt } = backup.progress;
  return state === "committable" && accepted === attempt
    ? { value: "pre-commit", ...colorOf(state) }
    : { value: "?", state: "open" };
}

/** Shows the states that the backup coordinator has collected, and its decision. A reply in flight is dashed. */
export const terminationRule = figureMetric("rule", (world) => {
  const backup = backupIn(world);
  const fields = participants.all(world).map((node) => {
    const label = node.spec.id;
    const report = backup?.reports[label];
    if (report) return { label, text: report.stance, ...colorOf(report.stance) };
    const peer = participants.getContext(node)?.progress;
    const hasReplied = backup && peer && peer.attempt === backup.started!.attempt;
    return { label, text: hasReplied ? peer.stance : "?", state: "open" as const };
  });
  const outcome: Card = backup ? outcomeCard(backup, world) : { value: "?", state: "open" };
  const step =
    backup &&
    outcome.state !== "open" &&
    nextStep(backup, Object.values(backup.reports), fields.length);
  const notes: Card = backup
    ? { title: `${backup.id} asks`, tone: "leader", fields }
    : { title: "No one has asked", state: "open", fields };
  return {
    type: "cards",
    title:
      step === "abort"
        ? "No one is committable"
        : step === "pre-commit"
          ? "One committable is enough"
          : "Is anyone committable?",
    rows: [{ cards: [notes, { title: "Decision", ...outcome, link: { sign: "to" } }] }],
  };
});

/** Counts the participants that the coordinator and the strongest backup have heard from, against a majority. */
export const majorityCount = figureMetric("majority", (world) => {
  const all = participants.names(world);
  const count = (title: string, heard: readonly NodeId[]): Card => ({
    title,
    tone: "leader",
    tokens: all.map((id) => ({ ...pieceOf(id), ...(!heard.includes(id) && { state: "open" }) })),
    meter: { value: heard.length, max: all.length, threshold: all.length / 2 },
    ...(isEnough(world.settings, heard.length, all.length)
      ? { severity: "good", stamp: `${heard.length} of ${all.length}: enough` }
      : { severity: "warning", stamp: `${heard.length} of ${all.length}: too few` }),
  });
  const coordinator = coordinators.one(world);
  const backup = backupIn(world);
  const cards: Card[] = [
    count(coordinator.spec.id, coordinators.getContext(coordinator)?.acks ?? []),
    backup
      ? count(backup.id, Object.keys(backup.reports))
      : { title: "Backup", value: "?", state: "open" },
  ];
  return { type: "cards", title: "Who has heard from a majority?", rows: [{ cards }] };
});
