/** Collects the facts for the picture of the street: each shop's state, lock, and log, and the coordinator's count. */
import {
  figureMetric,
  nodeSelectors,
  type Illustration,
  type NodeId,
  type NodeState,
  type World,
} from "#sdk";
import type { CoordinatorRecord } from "./coordinator-state.ts";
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
  readonly state: ShopState;
  /** The day that it has locked, if any. */
  readonly lock: string | null;
  /** The last record on its disk. */
  readonly record: string | null;
  readonly isDown: boolean;
  /** Whether the transaction committed somewhere else, and never will here. */
  readonly isMissing: boolean;
  /** Whether it has taken over from the coordinator. */
  readonly isBackup?: boolean;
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
  /** The coordinator's records of the latest transaction, as they are on disk. */
  readonly log: readonly string[];
  readonly isDown: boolean;
  readonly tally: Tally | null;
  /** Whether the participants talk to each other. */
  readonly hasPeers: boolean;
  /** Whether to mark the part of the world that the participants can see. */
  readonly marksView?: boolean;
}

/** The street has room for the hall, the bakery, and the band. */
const SHOPS = 3;
const STATES = { began: "free", yes: "prepared", commit: "committed", abort: "aborted" } as const;
const RECORDS = { began: "no vote", yes: "voted yes", commit: "commit", abort: "abort" };

/** Returns a participant as a shop. A crash leaves only what is on its disk. */
export function shopOf(node: NodeState): Shop {
  const stored = (node.disk["log"] as readonly ParticipantRecord[] | undefined)?.at(-1);
  const entry = participantIn(node)?.entries.at(-1) ?? stored;
  const state = STATES[entry?.status ?? "began"];
  return {
    id: node.spec.id,
    state: state === "prepared" && node.stateName === "prepared.blocked" ? "in doubt" : state,
    lock: entry?.status === "yes" ? withDayNames(entry.day) : null,
    record: stored ? RECORDS[stored.status] : null,
    isDown: node.status === "crashed",
    isMissing: false,
  };
}

/** Returns the coordinator's records of its latest transaction. */
export function recordsOf({ disk }: NodeState): readonly string[] {
  const record = (disk["log"] as readonly CoordinatorRecord[] | undefined)?.at(-1);
  return record ? ["started", ...(record.decision ? [record.decision] : [])] : [];
}

export function streetOf(world: World): Street {
  const coordinator = nodeSelectors(COORDINATOR).one(world);
  const shops = nodeSelectors(PARTICIPANT).all(world).slice(0, SHOPS).map(shopOf);
  const log = recordsOf(coordinator);
  const isOn = log.includes("commit") || shops.some(({ state }) => state === "committed");
  const { yes = [], no = [] } = coordinatorIn(coordinator)?.transactions.at(-1) ?? {};
  const answers = shops.map(({ id }) => (yes.includes(id) ? "yes" : no.includes(id) ? "no" : null));
  const isDown = coordinator.status === "crashed";
  // A restarted coordinator has a decision, but no memory of the votes.
  const isForgotten = isDown || (log.length > 1 && answers.every((answer) => answer === null));
  return {
    shops: shops.map((shop) => ({
      ...shop,
      isMissing: isOn && (shop.state === "aborted" || shop.state === "free"),
    })),
    log,
    isDown,
    tally: isForgotten
      ? null
      : { owner: coordinator.spec.id, title: "Votes", answers, verdict: null },
    hasPeers: world.settings.parameters["termination"] === "cooperative",
  };
}

const streetMetric = (id: string, title: string, marksView: boolean) =>
  figureMetric(id, (world): Illustration<Street> => ({
    type: "illustration",
    name: "two-phase-commit/street",
    title,
    facts: { ...streetOf(world), marksView },
  }));

export const street = streetMetric("street", "A room, a cake, and a band", false);
export const twoWorlds = streetMetric(
  "worlds",
  "The participants see only what’s in the frame",
  true,
);

/** A what-if that this lesson doesn't simulate, so it has no facts. */
export const replicas = figureMetric("replicas", (): Illustration<null> => ({
  type: "illustration",
  name: "two-phase-commit/replicas",
  title: "What if three machines had the log?",
  facts: null,
}));
