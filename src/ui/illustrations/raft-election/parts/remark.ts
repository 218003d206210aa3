/** What Alice thinks of the election while she has no booking under way. */
import type { Server } from "../../../../lessons/raft-election/pictures.ts";
import type { Hue, Mood } from "../../kit/index.ts";

export interface Remark {
  readonly text: string;
  readonly mood: Mood;
  readonly hue?: Hue;
}

const worry = (text: string): Remark => ({ text, mood: "worried" });

/** Returns her remark about a cluster that has two leaders in one term or can't elect any, or null if it has neither problem. */
export function alarmOn(servers: readonly Server[]): Remark | null {
  const reigns = servers.filter(({ role }) => role === "leader").map(({ term }) => term);
  if (new Set(reigns).size < reigns.length)
    return { text: "Two of you?!", mood: "sad", hue: "bad" };
  const down = servers.filter(({ role }) => role === "down");
  return reigns.length === 0 && 2 * down.length >= servers.length
    ? { text: "Too few voters!", mood: "sad", hue: "bad" }
    : null;
}

/** Returns her remark about these servers, or null if her latest booking matters more. */
export function remarkOn(servers: readonly Server[], hasBooked: boolean): Remark | null {
  const leader = servers.find(({ role }) => role === "leader");
  const candidates = servers.filter(({ role }) => role === "candidate");
  if (!leader) {
    const running = servers.filter(({ role }) => role !== "down");
    // Nothing tells Alice that the leader has crashed.
    if (hasBooked && candidates.length === 0 && running.length < servers.length) return null;
    if (candidates.length > 3) return worry("One at a time!");
    const voters = running.filter(({ term }) => term === candidates[0]?.term);
    const isTie =
      voters.length === 4 && candidates.filter(({ ballots }) => ballots.length === 2).length === 2;
    return worry(isTie ? "A tie? Really?" : "Pick someone!");
  }
  if (candidates.some(({ term }) => term > leader.term)) return worry("What’s the fuss?");
  return hasBooked ? null : { text: `Congrats, ${leader.id}!`, mood: "happy", hue: "good" };
}
