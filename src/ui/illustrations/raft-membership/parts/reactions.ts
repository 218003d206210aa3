/** These helpers decide how a server reacts to the count of its voters. */
import type {
  Assembly,
  Council,
  Member,
} from "../../../../lessons/raft-membership/illustrations.ts";

export type Expression = "calm" | "glad" | "worried" | "angry" | "retired" | "down";

/** Returns how many more voters a list needs for a majority. */
export const shortfallOf = ({ voters, backers }: Council): number =>
  Math.max(0, Math.floor(voters.length / 2) + 1 - backers.length);

/** Returns the list on which each server is furthest from a majority. A joint configuration is only as strong as that list. */
export const weakestOf = (councils: readonly Council[]): Council[] =>
  councils.filter(
    (council) =>
      council ===
      councils
        .filter(({ owner }) => owner === council.owner)
        .toSorted((a, b) => shortfallOf(b) - shortfallOf(a))[0],
  );

/** Returns whether two servers each have every majority that they need, and two of those share no voter. */
export function isSplit({ councils }: Pick<Assembly, "councils">): boolean {
  const winners = weakestOf(councils).filter((council) => shortfallOf(council) === 0);
  const won = councils.filter(({ owner }) => winners.some((one) => one.owner === owner));
  return won.some((a) =>
    won.some((b) => a.owner !== b.owner && !a.backers.some((id) => b.backers.includes(id))),
  );
}

/** Returns whether so many of a list's voters are down that it can't have a majority. */
export const isDoomed = ({ voters }: Council, { members }: Assembly): boolean =>
  2 * members.filter(({ id, role }) => role === "down" && voters.includes(id)).length >=
  voters.length;

/** Returns whether a server lacks a majority and has no way to reach one. */
const isShort = ({ id }: Pick<Member, "id">, { councils }: Assembly) =>
  councils.some((council) => council.owner === id && council.isBlocked && shortfallOf(council) > 0);

const isOutranked = ({ term }: Member, { members }: Assembly) =>
  members.some((other) => other.role === "leader" && other.term > term);

/** Returns whether another leader has a higher term, and this one has no majority. */
export const isPowerless = (member: Member, facts: Assembly): boolean =>
  isOutranked(member, facts) && isShort(member, facts);

/** Returns whether there are two leaders, but only the newer one has a majority. */
export const hasOneWinner = (facts: Assembly): boolean =>
  facts.isCounted &&
  facts.members.some((one) => one.role === "leader" && isPowerless(one, facts)) &&
  facts.members.some(({ id, role }) => {
    const own = facts.councils.filter(({ owner }) => owner === id);
    return role === "leader" && own.length > 0 && own.every((one) => shortfallOf(one) === 0);
  });

export const isBacker = ({ id }: Member, { councils, marksBackers }: Assembly): boolean =>
  marksBackers && councils.some(({ backers }) => backers.includes(id));

/** Returns whether a server is catching up, or hasn't yet received the list that makes it a voter. */
export const isJoining = (
  { id, isLearner, lists, change }: Member,
  { councils }: Assembly,
): boolean =>
  isLearner ||
  (lists.length > 0 &&
    !change &&
    !lists.flat().includes(id) &&
    councils.some(({ voters }) => voters.includes(id)));

/** Returns whether a server had to erase the booking that Alice is counting on. */
export const hasLostShow = ({ erased, write }: Member, { show }: Assembly): boolean =>
  erased !== null && erased === show && write?.text !== show;

/** Returns whether a server's vote or copy helps a leader that can still succeed, with nothing lost so far. */
const isContent = (member: Member, facts: Assembly) =>
  isBacker(member, facts) &&
  !isSplit(facts) &&
  !facts.members.some((one) => hasLostShow(one, facts)) &&
  facts.councils.some(
    ({ owner, backers }) => backers.includes(member.id) && !isShort({ id: owner }, facts),
  );

export function expressionOf(member: Member, facts: Assembly): Expression {
  const { id, role, lists, isRemoved } = member;
  if (role === "down") return "down";
  if (isRemoved && !lists.flat().includes(id)) return "retired";
  // A server that missed its own removal notices nothing until it times out.
  if (isRemoved) return role === "asking" ? "worried" : "calm";
  if (facts.clients.some(({ state }) => state === "misled")) return "worried";
  if (hasLostShow(member, facts)) return "worried";
  if (facts.clients.some(({ flewTo }) => flewTo !== null) && !facts.isCounted) return "glad";
  if (facts.isCounted && isShort(member, facts)) return "worried";
  const rivals = facts.members.filter((one) => one.role === "leader" && !isShort(one, facts));
  if (rivals.length > 1 && rivals.includes(member)) return "angry";
  return isContent(member, facts) ? "glad" : "calm";
}

export function remarkOf(member: Member, facts: Assembly): string | null {
  const expression = expressionOf(member, facts);
  if (member.isRefusing) return "Not yet, a1!";
  if (expression === "worried" && hasLostShow(member, facts)) return "Erased!";
  if (expression === "retired") return "So long!";
  if (expression === "angry")
    return member.id === facts.councils[0]?.owner ? "I lead!" : "No, I do!";
  return facts.isCounted && isShort(member, facts) ? "Anyone?" : null;
}
