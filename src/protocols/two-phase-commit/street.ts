/** Collects the facts for the picture of the street: each shop's state, lock, and log, and the coordinator's count. */
import {
  defineChecks,
  figureMetric,
  fixedPicture,
  nodeSelectors,
  ruleOn,
  type Illustration,
  type NodeId,
  type NodeState,
  type World,
} from "#sdk";
import type { CoordinatorRecord } from "./coordinator-state.ts";
import type { Tx } from "./messages.ts";
import type { ParticipantRecord } from "./participant-state.ts";
import { COORDINATOR, coordinatorIn, PARTICIPANT, participantIn } from "./selectors.ts";
import { withDayNames } from "./text.ts";

/** A participant's state. The last three are from three-phase commit. */
export type ShopState =
  | "free"
  | "prepared"
  | "in doubt"
  | "committed"
  | "aborted"
  | "uncertain"
  | "committable"
  | "abortable";

export interface Shop {
  readonly id: NodeId;
  /** The transaction that the shop shows, or 0 if it has had none. */
  readonly tx: Tx;
  readonly state: ShopState;
  /** The day that it has locked, if any. */
  readonly lock: string | null;
  /** The number of locks that it holds, including those of other transactions. */
  readonly locks: number;
  /** The transaction's record on its disk. */
  readonly record: string | null;
  /** Whether it logged a yes vote for the transaction, either as that record or before it. */
  readonly hasLoggedYes?: boolean;
  readonly isDown: boolean;
  /** Whether the transaction committed somewhere else, and never will here. */
  readonly isMissing: boolean;
  /** Whether it has taken over from the coordinator. */
  readonly isBackup?: boolean;
  /** Whether its wait for the decision has timed out, if its state doesn't say so. */
  readonly hasTimedOut?: boolean;
  /** Whether it has to keep its lock until a crashed node restarts. */
  readonly isBlocked?: boolean;
  /** Whether it missed a commit that only crashed nodes know about. */
  readonly isStranded?: boolean;
}

/** The answers that a node has collected in its memory, with one for each shop. */
export interface Tally {
  readonly owner: NodeId;
  readonly title: string;
  readonly answers: readonly (string | null)[];
  /** What follows from the answers. */
  readonly verdict: string | null;
}

export interface Street {
  readonly shops: readonly Shop[];
  /** The coordinator's latest transaction, and its records as they are on disk. */
  readonly tx: Tx;
  readonly log: readonly string[];
  readonly isDown: boolean;
  readonly tally: Tally | null;
  /** Whether the participants talk to each other. */
  readonly hasPeers: boolean;
  /** Whether the protocol has a phase between the vote and the decision. */
  readonly hasPreCommit?: boolean;
  /** Whether only a majority of the participants can decide. */
  readonly needsMajority?: boolean;
  /** Whether the coordinator commits without every vote, which isn’t two-phase commit. */
  readonly isCareless?: boolean;
  /** Whether the learner is trying to get a commit, which makes even a safe abort a failure. */
  readonly wantsCommit?: boolean;
  /** Whether to mark the part of the world that the participants can see. */
  readonly marksView?: boolean;
  /** Whether every scene shows what the participants have logged. */
  readonly showsLogs?: boolean;
  /** The nodes that have crashed so far, even if they're running again. The lab leaves this out. */
  readonly crashed?: readonly NodeId[];
  /** In the lab, the nodes can be at different transactions. */
  readonly isLab: boolean;
}

/** The street has room for the hall, the bakery, and the band. */
const SHOPS = 3;
const STATES = { began: "free", yes: "prepared", commit: "committed", abort: "aborted" } as const;
const RECORDS = { began: "started", yes: "voted yes", commit: "commit", abort: "abort" };

const logOf = <Entry>({ disk }: NodeState) => (disk["log"] as readonly Entry[] | undefined) ?? [];

/** Returns a participant's transactions. A crash leaves only what is on its disk. */
const entriesOf = (node: NodeState): readonly ParticipantRecord[] =>
  participantIn(node)?.entries ?? logOf<ParticipantRecord>(node);

/** Returns a participant as a shop, at its latest transaction. In the lab, its oldest lock comes first. */
export function shopOf(node: NodeState, isLab = false): Shop {
  const prepared = entriesOf(node).filter(({ status }) => status === "yes");
  const entry = (isLab ? prepared[0] : undefined) ?? entriesOf(node).at(-1);
  const stored = logOf<ParticipantRecord>(node).findLast(({ tx }) => tx === entry?.tx);
  const state = STATES[entry?.status ?? "began"];
  return {
    id: node.spec.id,
    tx: entry?.tx ?? 0,
    locks: prepared.length,
    state: state === "prepared" && node.stateName === "prepared.blocked" ? "in doubt" : state,
    lock: entry?.status === "yes" ? withDayNames(entry.day) : null,
    record: stored ? RECORDS[stored.status] : null,
    isDown: node.status === "crashed",
    isMissing: false,
  };
}

/** Returns the coordinator's records of its latest transaction. */
export function recordsOf(coordinator: NodeState): readonly string[] {
  const record = logOf<CoordinatorRecord>(coordinator).at(-1);
  return record ? ["started", ...(record.decision ? [record.decision] : [])] : [];
}

export function streetOf(world: World, isLab = false): Street {
  const coordinator = nodeSelectors(COORDINATOR).one(world);
  const participants = nodeSelectors(PARTICIPANT).all(world).slice(0, SHOPS);
  const shops = participants.map((node) => shopOf(node, isLab));
  const records = logOf<CoordinatorRecord>(coordinator);
  const log = recordsOf(coordinator);
  const isCommitted = (tx: Tx): boolean =>
    records.findLast((record) => record.tx === tx)?.decision === "commit" ||
    participants.flatMap(entriesOf).some((entry) => entry.tx === tx && entry.status === "commit");
  // In a lesson, nothing is missing from the party until a shop has committed or every shop has finished.
  const isOn = ({ tx }: Shop): boolean =>
    isLab
      ? isCommitted(tx)
      : (log.includes("commit") && shops.every(({ lock }) => lock === null)) ||
        shops.some(({ state }) => state === "committed");
  const { yes = [], no = [] } = coordinatorIn(coordinator)?.transactions.at(-1) ?? {};
  const answers = shops.map(({ id }) => (yes.includes(id) ? "yes" : no.includes(id) ? "no" : null));
  const isDown = coordinator.status === "crashed";
  // A restarted coordinator has a decision, but no memory of the votes.
  const isForgotten = isDown || (log.length > 1 && answers.every((answer) => answer === null));
  return {
    shops: shops.map((shop) => ({
      ...shop,
      isMissing: isOn(shop) && (shop.state === "aborted" || shop.state === "free"),
    })),
    tx: records.at(-1)?.tx ?? 0,
    log,
    isLab,
    isDown,
    tally: isForgotten
      ? null
      : { owner: coordinator.spec.id, title: "Votes", answers, verdict: null },
    hasPeers: world.settings.parameters["termination"] === "cooperative",
  };
}

interface History {
  readonly crashed: readonly NodeId[];
  /** The latest transaction for which each participant logged a yes vote. */
  readonly promised: Readonly<Record<NodeId, Tx>>;
}

/** Creates a metric that adds the run's crashes and logged yes votes to the street that `draw` returns. */
export function withCrashes(id: string, draw: (world: World) => Illustration<Street>) {
  return defineChecks().defineMetric<History>({
    id,
    start: () => ({ crashed: [], promised: {} }),
    step(history, { node }) {
      if (!node) return history;
      const { crashed, promised } = history;
      const { id: name } = node.spec;
      if (node.status === "crashed" && !crashed.includes(name))
        return { crashed: [...crashed, name], promised };
      const last = logOf<ParticipantRecord>(node).at(-1);
      return last?.status === "yes" && promised[name] !== last.tx
        ? { crashed, promised: { ...promised, [name]: last.tx } }
        : history;
    },
    read: () => [],
    figure({ crashed, promised }, world) {
      const picture = draw(world);
      const shops = picture.facts.shops.map((shop) => ({
        ...shop,
        // Three-phase commit has other records between the vote and the decision.
        hasLoggedYes: !picture.facts.hasPreCommit && promised[shop.id] === shop.tx,
      }));
      return { ...picture, facts: { ...picture.facts, shops, crashed } };
    },
  });
}

/** The street's title for each rule that a run can break. */
const BROKEN_RULES = {
  unanimity: "Booking the party without every shop’s yes",
  "log-before-vote": "Broken rule: shops don’t log their votes",
  "log-before-decide": "Broken rule: a crash erases the decision",
  "wait-when-prepared": "Broken rule: shops give up after a timeout",
};

const titleOf = ({ settings }: World): string =>
  Object.entries(BROKEN_RULES).find(([rule]) => !ruleOn(settings, rule))?.[1] ??
  "Booking the party";

const streetMetric = (id: string, extras: Pick<Street, "marksView"> = {}) =>
  withCrashes(id, (world) => ({
    type: "illustration",
    name: "two-phase-commit/street",
    title: extras.marksView ? "The participants see only what’s in the frame" : titleOf(world),
    facts: {
      ...streetOf(world),
      ...extras,
      showsLogs: true,
      isCareless: !ruleOn(world.settings, "unanimity"),
    },
  }));

export const street = streetMetric("street");
export const twoWorlds = streetMetric("worlds", { marksView: true });

/** Returns the lab's picture without its name, or null if the street has no room for every participant. */
export function labPictureOf(
  world: World,
  facts: Street,
): Omit<Illustration<Street>, "name"> | null {
  if (nodeSelectors(PARTICIPANT).all(world).length > SHOPS) return null;
  return { type: "illustration", title: "Each shop’s current transaction", facts };
}

export const labStreet = figureMetric("lab-street", (world): Illustration<Street> | null => {
  const picture = labPictureOf(world, streetOf(world, true));
  return picture && { ...picture, name: "two-phase-commit/street" };
});

/** These pictures don't depend on the run. */
export const examples = [
  fixedPicture("copies", {
    name: "two-phase-commit/copies",
    title: "An example: one log on three machines",
  }),
  fixedPicture("takeover", {
    name: "two-phase-commit/replicas",
    title: "An example: a standby takes over",
  }),
  figureMetric("recovery", (): Illustration<null> => ({
    type: "illustration",
    name: "two-phase-commit/recovery",
    title: "What’s the last record in your log?",
    facts: null,
  })),
];
