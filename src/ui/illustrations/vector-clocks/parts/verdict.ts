/** Checks the vectors that the learner builds in the puzzles. */
import type { Clue } from "../../../../protocols/vector-clocks/examples.ts";
import type { Vector } from "../../../../protocols/vector-clocks/vector.ts";
import { signOf } from "./Vectors.tsx";

/** A message that is about to be received. `own` is the receiver's clock, and `stamp` is the message's timestamp. */
export interface Delivery {
  readonly receiver: string;
  readonly own: Vector;
  readonly stamp: Vector;
}

/** Returns the first person whose entry is wrong after the receive, with their complaint, or null if all are right. */
export function complaintAbout(answer: Vector, { receiver, own, stamp }: Delivery) {
  const largerOf = (id: string) => Math.max(own[id]!, stamp[id]!);
  const countOf = (id: string) => largerOf(id) + Number(id === receiver);
  const id = Object.keys(own).find((one) => answer[one] !== countOf(one));
  if (id === undefined) return null;
  if (answer[id] === largerOf(id)) return { id, text: "I just read a message. That counts too!" };
  if (answer[id]! < countOf(id)) return { id, text: "Hey, you forgot something that I did!" };
  if (answer[id] === own[id]! + stamp[id]!)
    return { id, text: "You counted my first event twice!" };
  return { id, text: "You’re counting something that no one told you about!" };
}

/** Returns why a vector doesn't fit a clue, or null if it does. */
export function flawIn(mine: Vector, { vector, sign }: Clue): string | null {
  const actual = signOf(mine, vector);
  if (actual === sign) return null;
  if (actual === "=") return "That’s the same event";
  if (sign === "∥") return actual === "<" ? "You could have caused it!" : "You knew about it!";
  const isTooLow = sign === ">";
  const id = Object.keys(mine).find((one) =>
    isTooLow ? mine[one]! < vector[one]! : mine[one]! > vector[one]!,
  );
  return `${id}’s tower is too ${isTooLow ? "short" : "tall"}`;
}
