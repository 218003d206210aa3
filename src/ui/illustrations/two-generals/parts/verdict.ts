import type { Valley } from "../../../../protocols/two-generals/valley.ts";
import type { Hue } from "../../kit/index.ts";

/** Returns the sign that explains a battle. It's green only if the generals overcame a capture. */
export function verdictOf({ attackers, captures }: Valley): { text: string; hue: Hue } | null {
  if (!attackers?.length) return null;
  if (attackers.length === 1) return { text: `${attackers[0]} attacks alone`, hue: "bad" };
  return captures.length > 0
    ? { text: "Saved by a spare, this time", hue: "good" }
    : { text: "Lucky: no message was lost", hue: "blue" };
}

/** Returns the weather, which celebrates a win and mourns a defeat. For the enemy, a lone attack is the win. */
export function weatherOf({ attackers }: Pick<Valley, "attackers">, isEnemy: boolean) {
  if (!attackers) return "night";
  if (attackers.length === 0) return "calm";
  const hasCityFallen = attackers.length > 1;
  return hasCityFallen === isEnemy ? "rain" : "fireworks";
}
