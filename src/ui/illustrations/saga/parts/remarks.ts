/** What the first traveler has to say about her bill. */
import type { Agency } from "../../../../protocols/saga/trip.ts";
import type { Hue, Mood } from "../../kit/index.ts";

interface Remark {
  readonly text: string;
  readonly hue: Hue;
  readonly mood: Mood;
}

/** Returns her reaction, or null if the trip is going as planned. The bubble has room for one short line. */
export function remarkOf(
  { agents, stops, paid, isOvercharged }: Agency,
  isAgentDown: boolean,
): Remark | null {
  if (agents[0]!.isCalledOff)
    return paid === 0
      ? { text: "No trip, no bill.", hue: "blue", mood: "neutral" }
      : { text: `$${paid}, no trip?!`, hue: "bad", mood: "sad" };
  if (isOvercharged) return { text: "I wanted one!", hue: "bad", mood: "sad" };
  if (isAgentDown) return { text: "Hello? Anyone?", hue: "warning", mood: "worried" };
  if (!stops.some(({ hasRefused, isCompensated }) => hasRefused || isCompensated)) return null;
  return paid > 0
    ? { text: `And my $${paid}?`, hue: "warning", mood: "worried" }
    : { text: "No charge!", hue: "blue", mood: "neutral" };
}
