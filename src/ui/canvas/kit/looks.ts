/** What each person looks like. A look is an index into `LOOKS` and into the palette's skin and hair colors. */

interface Look {
  /** The hair behind the head. The head is centered at (0, -22) and has a radius of 21. */
  readonly back?: string;
  /** The hair in front of the face. */
  readonly front: string;
  readonly glasses?: true;
  /** The index in `Palette.terms` of the shirt's color. */
  readonly shirt: number;
  /** The people who always have this look, so that they are recognizable in every lesson. */
  readonly names: readonly string[];
}

export const LONG = "M-21 -24 Q-29 0 -27 12 L27 12 Q29 0 21 -24 Z";
export const BOB = "M-21 -26 Q-27 -8 -23 -2 L23 -2 Q27 -8 21 -26 Z";
const PUFFS = "M-14 -38 C-28 -52 -41 -29 -21 -24 L21 -24 C41 -29 28 -52 14 -38 Z";
const BANGS = "M-21 -22 C-21 -50 21 -50 21 -22 Q6 -24 -3 -35 Q-9 -25 -21 -22 Z";
const PARTED = "M-21 -22 C-21 -50 21 -50 21 -22 Q10 -27 0 -36 Q-10 -27 -21 -22 Z";
const WAVY =
  "M-21 -22 C-21 -50 21 -50 21 -22 Q15 -25 14 -33 Q9 -27 5 -33 Q0 -27 -5 -33 Q-9 -27 -14 -33 Q-15 -25 -21 -22 Z";
const SHORT = "M-21 -25 C-20 -51 20 -51 21 -25 Q15 -34 0 -34 Q-15 -34 -21 -25 Z";
const SPIKY =
  "M-21 -24 L-22 -38 L-15 -38 L-11 -46 L-4 -42 L3 -47 L8 -42 L16 -44 L17 -37 L22 -35 L21 -24 Q14 -35 3 -32 Q-12 -36 -21 -24 Z";
const CURLY =
  "M-21 -24 Q-27 -33 -19 -37 Q-17 -47 -7 -44 Q0 -50 7 -44 Q17 -47 19 -37 Q27 -33 21 -24 Q15 -35 0 -34 Q-15 -35 -21 -24 Z";

/** Even looks are women and girls, and odd ones are men and boys. */
export const LOOKS: readonly Look[] = [
  { back: LONG, front: BANGS, shirt: 7, names: ["Alice", "Amy", "Ann", "Maya", "Paula"] },
  { front: SHORT, shirt: 5, names: ["Bob", "Bo", "Ben", "Quinn"] },
  { back: LONG, front: WAVY, shirt: 0, names: ["Carol", "Beth", "Cat", "Cleo", "Mia", "Rosa"] },
  { front: CURLY, shirt: 1, names: ["Dave", "Carl", "Dev", "Sam"] },
  { back: PUFFS, front: PARTED, shirt: 3, names: ["Eve", "Eva", "Fay", "Jo", "Nova", "Priya"] },
  { front: SPIKY, shirt: 2, names: ["Adam", "Cy", "Finn"] },
  {
    back: BOB,
    front: BANGS,
    glasses: true,
    shirt: 6,
    names: ["Mallory", "Ana", "Dana", "Gia", "Zoe"],
  },
  { front: SHORT, glasses: true, shirt: 4, names: ["Eli", "Hal"] },
];

/**
 * Returns the look of someone with this name, or undefined if the name isn't known. A child's character has a `face`,
 * and always gets a look that fits it.
 */
export function lookOf(name: string, face?: "girl" | "boy"): number | undefined {
  const known = LOOKS.findIndex(({ names }) => names.includes(name));
  const parity = face === "girl" ? 0 : 1;
  if (known >= 0 && (face === undefined || known % 2 === parity)) return known;
  return face && parity + 2 * (name.codePointAt(0)! % (LOOKS.length / 2));
}
