/** Five translators for hire, and the dishes that a team of three gets wrong by majority vote. */

export interface Translator {
  readonly name: string;
  readonly hue: "orange" | "purple" | "cyan" | "indigo";
  /** The emblems of the dishes that it always gets wrong. */
  readonly blindSpots: readonly string[];
}

export const TEAM_SIZE = 3;
export const TRANSLATORS: readonly Translator[] = [
  { name: "Bolt", hue: "orange", blindSpots: ["pineapple"] },
  { name: "Bolt’s copy", hue: "orange", blindSpots: ["pineapple"] },
  { name: "Gizmo", hue: "indigo", blindSpots: ["pot-of-food", "blueberries"] },
  { name: "Ace", hue: "purple", blindSpots: ["pot-of-food", "cherries"] },
  { name: "Cog", hue: "cyan", blindSpots: ["blueberries", "cookie"] },
];

export const isOutvoted = (team: readonly Translator[], dish: string): boolean =>
  2 * team.filter(({ blindSpots }) => blindSpots.includes(dish)).length > team.length;
