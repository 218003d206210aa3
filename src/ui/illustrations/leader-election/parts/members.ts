/** How a node looks, and what it says about itself, in both pictures. */
import type { Member } from "../../../../protocols/leader-election/pictures.ts";
import { hueOf, type Hue, type Traveler } from "../../kit/index.ts";

const MASCOTS = ["ant", "frog", "cat", "pig", "cow", "camel"];
const HUES: readonly Hue[] = ["brown", "lime", "cyan", "purple", "blue", "orange"];

export const mascotOf = (rank: number): string | undefined => MASCOTS[rank - 1];

/** Returns the fraction of a mascot's emblem that is empty above it. Only the pig is that short. */
export const headroomOf = (rank: number): number => (mascotOf(rank) === "pig" ? 0.2 : 0);

export const hueOfRank = (rank: number): Hue => HUES[rank - 1] ?? hueOf(rank - 1);

/** Returns the number in a node's ID, or in a message's label. */
export const rankIn = (text: string): number => Number(/\d+/.exec(text)?.[0] ?? 0);

const WITHOUT_LEADER: Readonly<Record<string, string>> = {
  candidate: "candidate",
  silenced: "waiting",
  relaying: "forwarded",
  down: "down",
};

export function statusOf({ state, leader }: Member): string {
  if (state === "leader") return "leader";
  return leader === null ? (WITHOUT_LEADER[state] ?? "") : `${leader} leads`;
}

export const leadersOf = (members: readonly Member[]): Member[] =>
  members.filter(({ state }) => state === "leader");

/** Returns the node whose limited view a role-play shows. The learner sees everything only once the election is over. */
export const viewerOf = (
  members: readonly Member[],
  you: string | null,
  deciding: string | null,
  hasFailed = false,
): string | null => deciding ?? (leadersOf(members).length === 0 && !hasFailed ? you : null);

export const describeMembers = (members: readonly Member[]): string =>
  members.map((member) => `${member.id}: ${statusOf(member) || "idle"}.`).join(" ");

/** Returns whether no one leads yet, but a candidate is working on it. */
export const isElecting = (members: readonly Pick<Member, "state">[]): boolean =>
  members.some(({ state }) => state === "candidate") &&
  members.every(({ state }) => state !== "leader");

/** Returns whether the only leader has a lower ID than another running node. */
export function hasWrongLeader(members: readonly Member[]): boolean {
  const [leader, rival] = leadersOf(members);
  if (!leader || rival) return false;
  return members.some(({ rank, state }) => state !== "down" && rank > leader.rank);
}

/** Returns whether a message is a delivered announcement that its receiver no longer believes. */
export const isOutdated = (
  { fate, label, to }: Pick<Traveler, "fate" | "label" | "to">,
  members: readonly Member[],
): boolean =>
  fate === "arrived" &&
  label.endsWith("leads") &&
  members.some(({ id, leader }) => id === to && label !== `${leader} leads`);
