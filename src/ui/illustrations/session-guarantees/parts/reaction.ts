import type { Street, Visit } from "../../../../protocols/session-guarantees/illustrations.ts";
import type { Hue, Mood } from "../../kit/index.ts";

/** Returns what the visitor says and feels. */
export function reactionOf(
  facts: Street,
  visit: Visit,
  isStale: boolean,
): { text: string; mood: Mood; hue?: Hue } {
  const { f, key, status } = visit;
  const hurt = { mood: "sad", hue: "bad" } as const;
  const fine = { mood: "happy", hue: "good" } as const;
  if (status === "failed") return { text: "No answer.\nI give up!", ...hurt };
  if (status !== "served") {
    const request =
      key === "day" ? `Book ${visit.value}, please` : `A cake for ${visit.value}, please`;
    return {
      text: f === "read" ? `When’s the ${key === "day" ? "party" : key}?` : request,
      mood: "neutral",
    };
  }
  const { value } = facts.trail.at(-1)!;
  const other = facts.trail.findLast((one) => one.value !== value)?.value;
  if (facts.harm === "lost") return { text: `But I picked\n${value} last!`, ...hurt };
  if (facts.harm === "backward") return { text: `${value}? What happened to ${other}?`, ...hurt };
  if (facts.harm === "mismatch") return { text: `A ${other} cake\nfor a ${value} party?`, ...hurt };
  if (key !== "day") return { text: `Cake for ${value}!`, ...fine };
  if (f === "write") return { text: `Booked ${value}!`, ...fine };
  if (facts.trail.at(-2)?.isBadRead && facts.trail.at(-2)?.value !== value)
    return { text: `Now it’s ${value}?\nMake up your mind!`, mood: "worried" };
  return isStale
    ? { text: `${value}, as far\nas I know!`, mood: "neutral" }
    : { text: `Party on ${value}!`, ...fine };
}
