/** Collects the facts for the street, the state diagram, the party, and the sequence diagram. */
import {
  figureMetric,
  fixedPicture,
  MILLISECOND,
  nodeSelectors,
  type Illustration,
  type NodeState,
  type World,
} from "#sdk";
import { COORDINATOR, PARTICIPANT } from "../two-phase-commit/selectors.ts";
import {
  labPictureOf,
  streetOf,
  withCrashes,
  type Shop,
  type Street,
  type Tally,
} from "../two-phase-commit/street.ts";
import { sequenceMetric } from "../two-phase-commit/timeline.ts";
import type { Coordinator } from "./coordinator.ts";
import type { Participant, Progress } from "./participant.ts";
import { isEnough, needsQuorum, PROTOCOLS } from "./termination.ts";

export interface States {
  readonly shops: readonly Shop[];
}

export interface Islands {
  readonly shops: readonly Shop[];
  /** The number of the last attempt that each shop started, or null if it hasn't taken over. */
  readonly attempts: readonly (number | null)[];
  /** Whether the picture compares the attempts' numbers, instead of the sizes of the two sides. */
  readonly isNumbered: boolean;
}

const participants = nodeSelectors<Participant>(PARTICIPANT);
const coordinators = nodeSelectors<Coordinator>(COORDINATOR);

const isTwoPhase = ({ settings }: World): boolean =>
  settings.parameters["protocol"] === PROTOCOLS.two;

/** Gives a prepared shop its three-phase state. With quorums, its record has the number of the attempt. */
function withStance(shop: Shop, node: NodeState, world: World): Shop {
  const context = participants.getContext(node);
  const isBackup = context?.started?.tx === shop.tx;
  // With quorums, a backup that finished without any acknowledgments followed someone else's decision.
  const hasYielded = needsQuorum(world.settings) && context?.acks.length === 0;
  if (shop.lock === null) return { ...shop, isBackup: isBackup && !hasYielded };
  const progress = node.disk["progress"] as Progress | undefined;
  // The disk can still have the progress of an earlier transaction.
  const {
    stance = "uncertain",
    accepted,
    attempt,
  }: Partial<Progress> = progress?.tx === shop.tx ? progress : {};
  // Numbers matter only once there is an attempt besides the coordinator's.
  const number = needsQuorum(world.settings) && attempt ? ` #${accepted}` : "";
  const warning = (stance === "committable" ? "pre-commit" : "pre-abort") + number;
  return {
    ...shop,
    isBackup,
    state: stance,
    record: stance === "uncertain" ? shop.record : warning,
  };
}

/** Compares a number of answers with a majority, if the protocol needs one. */
function countOf(heard: number, world: World, otherwise: string): string | null {
  const all = participants.all(world).length;
  if (!needsQuorum(world.settings)) return null;
  return `${heard} of ${all}: ${isEnough(world.settings, heard, all) ? "enough" : otherwise}`;
}

/** Returns the latest answers that the best-informed running backup has collected, or null if there is no backup. */
function backupTally(shops: readonly Shop[], latest: number, world: World): Tally | null {
  const size = ({ reports }: Participant) => Object.keys(reports).length;
  const [backup] = shops
    .filter(({ isBackup, lock, tx }) => isBackup && (lock !== null || tx >= latest))
    .flatMap(({ id }) => participants.getContext(world.node(id)) ?? [])
    .toSorted((a, b) => size(b) - size(a));
  if (!backup) return null;
  // The reports stay on the list until the proposal that they led to reaches the shops that sent them.
  const reporters = shops.filter(
    ({ id, isDown, lock }) => id in backup.reports && !isDown && lock !== null,
  );
  const isProposing =
    backup.acks.length === 1 && new Set(reporters.map(({ state }) => state)).size > 1;
  if (backup.acks.length > 0 && !isProposing)
    return {
      owner: backup.id,
      title: `${backup.id}’s notes`,
      answers: shops.map(({ id }) => (backup.acks.includes(id) ? "got it" : null)),
      verdict: countOf(backup.acks.length, world, "waiting"),
    };
  const answers = shops.map(({ id }) => backup.reports[id]?.stance ?? null);
  const isOver = shops.some(({ id, lock }) => id === backup.id && lock === null);
  const rule = `${answers.filter((answer) => answer === "committable").length} committable`;
  const count = `${size(backup)} of ${participants.all(world).length} replied`;
  return {
    owner: backup.id,
    title: `${backup.id}’s notes`,
    answers,
    verdict: needsQuorum(world.settings) ? count : isOver ? rule : null,
  };
}

function threePhaseStreet(world: World, isLab = false): Street {
  const plain = { ...streetOf(world, isLab), hasPeers: true };
  // This lesson uses one name for a 2PC participant’s wait, even after its timeout.
  if (isTwoPhase(world))
    return {
      ...plain,
      shops: plain.shops.map((shop) =>
        shop.state === "in doubt" ? { ...shop, state: "prepared", hasTimedOut: true } : shop,
      ),
    };
  const shops = plain.shops.map((shop) => withStance(shop, world.node(shop.id), world));
  const coordinator = coordinators.one(world);
  const hasPreCommitted = plain.tx > 0 && coordinator.disk["preCommitted"] === plain.tx;
  // The votes stay on the list until a pre-commit arrives.
  const hasSpread = shops.some(({ state }) => state !== "uncertain");
  const acks =
    hasPreCommitted && hasSpread ? coordinators.getContext(coordinator)?.acks : undefined;
  const replies: Tally | undefined = acks && {
    owner: coordinator.spec.id,
    title: "Replies",
    answers: shops.map(({ id }) => (acks.includes(id) ? "got it" : null)),
    verdict: countOf(
      acks.length,
      world,
      coordinator.stateName.endsWith("asking") ? "too few" : "waiting",
    ),
  };
  return {
    ...plain,
    shops,
    hasPreCommit: true,
    needsMajority: needsQuorum(world.settings),
    log: hasPreCommitted ? plain.log.toSpliced(1, 0, "pre-commit") : plain.log,
    tally: backupTally(shops, plain.tx, world) ?? replies ?? plain.tally,
  };
}

/** Names the protocol, because the lesson plays the same booking with three of them. */
function titleOf(world: World): string {
  if (needsQuorum(world.settings)) return "Booking the party with 3PC and a majority rule";
  return `Booking the party with ${isTwoPhase(world) ? "2PC" : "3PC"}`;
}

const streetMetric = (id: string, extras: Pick<Street, "wantsCommit" | "marksView"> = {}) =>
  withCrashes(id, (world) => ({
    type: "illustration",
    name: "three-phase-commit/street",
    title: titleOf(world),
    facts: { ...threePhaseStreet(world), ...extras },
  }));

export const street = streetMetric("street");
export const rescue = streetMetric("rescue", { wantsCommit: true });

export const labStreet = figureMetric("lab-street", (world): Illustration<Street> | null => {
  const picture = labPictureOf(world, threePhaseStreet(world, true));
  return picture && { ...picture, name: "three-phase-commit/street" };
});

export const stateDiagram = figureMetric("states", (world): Illustration<States> => ({
  type: "illustration",
  name: "three-phase-commit/states",
  title: "Each participant’s state",
  facts: { shops: threePhaseStreet(world).shops },
}));

export const party = figureMetric("party", (world): Illustration<States> => ({
  type: "illustration",
  name: "three-phase-commit/party",
  title: "The big day",
  facts: { shops: threePhaseStreet(world).shops },
}));

export const rounds = sequenceMetric("rounds", 600 * MILLISECOND, (facts) => ({
  type: "illustration",
  name: "three-phase-commit/sequence",
  title: "Messages in each phase",
  facts,
}));

const silence = (id: string, isSynchronous: boolean) =>
  figureMetric(id, (): Illustration<boolean> => ({
    type: "illustration",
    name: "three-phase-commit/silence",
    title: isSynchronous ? "Did the coordinator crash?" : "What if delays have no limit?",
    facts: isSynchronous,
  }));

const islands = (id: string, isNumbered: boolean) =>
  figureMetric(id, (world): Illustration<Islands> => {
    const { shops } = threePhaseStreet(world);
    const attempts = shops.map(
      (shop) => participants.getContext(world.node(shop.id))?.started?.attempt ?? null,
    );
    return {
      type: "illustration",
      name: "three-phase-commit/islands",
      title: isNumbered ? "Which log should a later backup follow?" : "Which side can decide?",
      facts: { shops, attempts, isNumbered },
    };
  });

export const closeUps = [
  streetMetric("worlds", { marksView: true }),
  silence("fail-stop", true),
  silence("too-slow", false),
  fixedPicture("hasty-abort", {
    name: "three-phase-commit/hasty-abort",
    title: "What if the bakery aborts right away?",
  }),
  figureMetric("termination", (): Illustration<null> => ({
    type: "illustration",
    name: "three-phase-commit/termination",
    title: "When does the coordinator crash?",
    facts: null,
  })),
  islands("islands", false),
  islands("attempts", true),
];
