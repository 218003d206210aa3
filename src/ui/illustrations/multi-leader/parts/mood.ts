/** How a traveler feels about their flight. */
import type { Flight } from "../../../../protocols/multi-leader/illustrations.ts";
import { useEnvironment, type Mood } from "../../kit/index.ts";

/** How a traveler feels about each fate of their flight. */
const MOODS = {
  kept: undefined,
  contested: "neutral",
  replaced: "happy",
  lost: "sad",
} as const;

/** Returns the mood of a traveler whose ticket is out of date, who is happy only after reading the new plan. */
export const moodWhenReplaced = (ticket: string, heard: string): Mood =>
  heard.startsWith("I see") && !heard.endsWith(ticket) ? "happy" : "neutral";

/** Returns a function that gives a client's mood, or undefined if the client should look as it does on the canvas. */
export function useMood(): (client: string, flight: Flight | undefined) => Mood | undefined {
  const { nodeOf, isForChild } = useEnvironment();
  return (client, flight) => {
    if (!flight) return undefined;
    const heard = nodeOf(client)?.outcomes?.latest.text ?? "";
    if (flight.fate === "replaced" && !isForChild) return moodWhenReplaced(flight.value, heard);
    // No one tells a client what became of its write, so it isn't sad until a read returns. A child sees the calendar.
    const seemsKept = flight.fate === "kept" || !isForChild;
    if (!seemsKept || !heard.includes("paid")) return MOODS[flight.fate];
    return flight.fate === "lost" ? "waiting" : "happy";
  };
}
