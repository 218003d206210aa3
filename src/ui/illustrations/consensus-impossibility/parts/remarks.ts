import type { Hiker, Mountain } from "../../../../protocols/consensus-impossibility/mountain.ts";

/** Counts the proposals that a hiker who has decided received for that decision. */
export const backersOf = ({ heard, value }: Hiker): number =>
  Object.values(heard).filter((proposal) => proposal === value).length;

/** Tells whether all the coins have just landed on the same place, which beats the scheduler. */
export const doCoinsMatch = ({ hikers }: Mountain): boolean =>
  hikers.every(({ hasFlipped, value }) => hasFlipped && value === hikers[0]?.value);

/** Tells whether the hikers split up or missed the helicopter. */
export const hasGoneWrong = ({ decisions, landing }: Mountain): boolean =>
  decisions.some((bit) => bit !== (landing ?? decisions[0]));

/** Returns how the trip has ended, once every running hiker has walked somewhere. */
export function endingOf(facts: Mountain, running: readonly Hiker[]) {
  if (running.length === 0 || running.some(({ hasArrived }) => !hasArrived)) return null;
  if (facts.decisions.length > 1) return "split";
  if (hasGoneWrong(facts)) return "missed";
  if (running.length < facts.hikers.length) return "partial";
  if (!facts.isHostile) return "rescued";
  if (doCoinsMatch(facts)) return "coins";
  // The scheduler can still stall this fallback if the inputs are different.
  return facts.fallback === 1 ? "lucky" : "rescued";
}

/** Returns what the scheduler says about the run, if anything. */
export function remarkOn(facts: Mountain, isSnowedIn: boolean, hasCrash: boolean): string | null {
  if (facts.decisions.length === 0)
    return isSnowedIn ? "No rush. I have cocoa." : doCoinsMatch(facts) ? "Uh-oh." : null;
  if (hasGoneWrong(facts)) return "Wrong way! Ha!";
  if (isSnowedIn) return "Room for one more?";
  if (hasCrash) return "I needed that phone!";
  if (facts.fallback === "coin") return "Coins? No fair!";
  return facts.fallback === 1 ? "Who changed the sign?" : "Curses!";
}

/** Returns whose text a hiker is still waiting for, once the third one is the only one missing. */
export function awaitedBy({ step, heard }: Hiker, { hikers }: Mountain): string | undefined {
  const missing = hikers.filter(({ id }) => !(id in heard));
  const isCounting = step === "voting" || step === "proposing";
  return isCounting && missing.length === 1 ? missing[0]!.id : undefined;
}

/** A link that takes longer than this many µs has been delayed. The shortest delayed link in final-challenge.md takes 200 ms. */
const SLOW = 150_000;

/** Tells whether the learner's plan delays the texts from one hiker to another. */
export const isDelayed = (links: Mountain["links"], from: string, to: string): boolean =>
  links?.some((link) => link.from === from && link.to === to && link.delay > SLOW) ?? false;

/** Returns the round and what the hikers do in its current step. A narrow picture also says who is missing. */
export function stageOf(running: readonly Hiker[], facts: Mountain, isWide: boolean): string {
  const round = Math.max(...running.map((one) => one.round));
  const isVoting = running.some((one) => one.round === round && one.step === "voting");
  if (isVoting && doCoinsMatch(facts)) return `Round ${round}: the coins match!`;
  const awaited = new Set(running.flatMap((one) => awaitedBy(one, facts) ?? []));
  if (!isWide && awaited.size === 1) return `Round ${round}: waiting for ${[...awaited].join()}`;
  return `Round ${round}: ${isVoting ? (round > 1 ? "vote again" : "vote") : "propose"}`;
}
