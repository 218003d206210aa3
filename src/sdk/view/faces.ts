/** The faces that a node can have at the “Like I’m five” level, where it's a character instead of a machine. */

export const ANIMALS = [
  "ant",
  "bat",
  "bear",
  "bee",
  "bunny",
  "camel",
  "cat",
  "cow",
  "crab",
  "deer",
  "dog",
  "duck",
  "elk",
  "fox",
  "frog",
  "goat",
  "hare",
  "hen",
  "lamb",
  "mole",
  "mouse",
  "otter",
  "owl",
  "parrot",
  "pig",
  "ram",
  "seal",
  "toad",
  "wolf",
  "yak",
] as const;

export type Animal = (typeof ANIMALS)[number];

export type Face = Animal | "girl" | "boy";

/** The names of the characters that have each face. */
export type Faces = Readonly<Partial<Record<Face, readonly string[]>>>;
