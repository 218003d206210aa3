/** The Sandbox's challenges. */
import { designScript } from "../design/text.ts";
import type { Challenge } from "./challenges/challenge.ts";
import { fiveBadSeconds } from "./challenges/five-bad-seconds.ts";
import { flashSale } from "./challenges/flash-sale.ts";
import { groupChat } from "./challenges/group-chat.ts";
import { morningRush } from "./challenges/morning-rush.ts";
import { newsFeed } from "./challenges/news-feed.ts";
import { payments } from "./challenges/payments.ts";
import { startOf } from "./challenges/rules.ts";
import { threeRegions } from "./challenges/three-regions.ts";
import { urlShortener } from "./challenges/url-shortener.ts";

export const CHALLENGES: readonly Challenge[] = [
  flashSale,
  payments,
  newsFeed,
  urlShortener,
  groupChat,
  threeRegions,
  fiveBadSeconds,
  morningRush,
];

export function challengeById(id: string): Challenge | undefined {
  return CHALLENGES.find((challenge) => challenge.id === id);
}

/** Returns the script of a challenge's starting design, without its faults, or null if there is no such challenge. */
export function challengeScript(id: string): string | null {
  const challenge = challengeById(id);
  return challenge ? designScript(startOf(challenge)) : null;
}
