/** The travelers react to their trips and their bills with these remarks, and the agents say what they're doing. */
import type { Agency, Agent } from "../../../../protocols/saga/trip.ts";
import type { Hue, Mood } from "../../kit/index.ts";

interface Remark {
  readonly text: string;
  readonly hue: Hue;
  readonly mood: Mood;
}

/** Returns whether this agent's traveler has the whole trip at the right price. */
export const isAllSet = ({ log }: Agent, { isLab, isOvercharged }: Agency): boolean =>
  log === "completed" && !isLab && !isOvercharged;

/** Returns the words on an agent's desk: what it's doing, or its job title if it has no step under way. */
export function deskSignOf({ log, client, hasForgotten }: Agent, isKnown: boolean): string {
  if (isKnown && hasForgotten) return `${client} who?`;
  return isKnown && /^(book|undo) /.test(log) ? log.replace(" ", "ing ") : "orchestrator";
}

/** Returns the reaction of a traveler who competes for the last seat. Two desks leave room for only two words. */
export function contestRemarkOf(
  { isCalledOff }: Agent,
  side: number,
  isWaiting: boolean,
): Remark | null {
  if (isWaiting) return { text: "Book me!", hue: "ink", mood: "neutral" };
  if (!isCalledOff) return null;
  return side === 0
    ? { text: "Refunded.", hue: "blue", mood: "neutral" }
    : { text: "No trip?!", hue: "bad", mood: "sad" };
}

/** Returns the first traveler's reaction, or null if the trip is going as planned. The bubble has room for one short line. */
export function remarkOf(
  { agents, stops, paid }: Agency,
  isAgentDown: boolean,
  isWaiting: boolean,
): Remark | null {
  const { isCalledOff, hasForgotten } = agents[0]!;
  // The traveler gives up on the trip only when her agent answers or forgets her.
  if ((isCalledOff && !isWaiting) || hasForgotten)
    return paid === 0
      ? { text: "No trip, no bill.", hue: "blue", mood: "neutral" }
      : { text: `$${paid.toLocaleString("en-US")}, no trip?!`, hue: "bad", mood: "sad" };
  if (stops.some(({ charges }) => charges > 1))
    return { text: "I wanted one!", hue: "bad", mood: "sad" };
  if (isAgentDown) return { text: "Hello? Anyone?", hue: "warning", mood: "worried" };
  if (!stops.some(({ refunds }) => refunds > 0))
    return paid > 0 && stops.some(({ hasRefused }) => hasRefused)
      ? { text: `But I paid $${paid}!`, hue: "warning", mood: "worried" }
      : null;
  return paid > 0
    ? { text: `And my $${paid.toLocaleString("en-US")}?`, hue: "warning", mood: "worried" }
    : { text: "No charge!", hue: "blue", mood: "neutral" };
}
