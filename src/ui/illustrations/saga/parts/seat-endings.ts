/** These rules decide what becomes of the last seat, given Flight's answer to Bob while Alice's booking is pending. */

export const ANSWERS = ["Sold out", "Ask again", "It’s yours"] as const;
export type Answer = (typeof ANSWERS)[number];

interface Ending {
  readonly guest: string | undefined;
  /** Whether exactly one traveler holds the seat. */
  readonly isFair: boolean;
  readonly result: string;
  /** What Bob says about it. */
  readonly remark: string;
}

export function endingOf(answer: Answer, aliceGoes: boolean): Ending {
  const retries = answer === "Ask again";
  const bobGoes = answer === "It’s yours" || (retries && !aliceGoes);
  if (aliceGoes && bobGoes)
    return {
      guest: "c1",
      isFair: false,
      result: "One seat, sold twice",
      remark: "Hey, that’s\nmy seat!",
    };
  if (aliceGoes)
    return {
      guest: "c1",
      isFair: true,
      result: "c1 keeps the seat",
      remark: "Oh well, it\nreally is full.",
    };
  if (bobGoes)
    return {
      guest: "c2",
      isFair: true,
      result: "c2 gets the seat",
      remark: retries ? "Glad I\nasked again!" : "Lucky me!",
    };
  return {
    guest: undefined,
    isFair: false,
    result: "The seat flies empty",
    remark: "But you said\nit was full!",
  };
}
