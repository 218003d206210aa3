import type { PathStep, Stop } from "./path.ts";

/** Lists a step's stops in order: its lessons, its example designs, and then its challenges. */
export function stopsOf({ lessons, examples = [], challenges = [] }: PathStep): Stop[] {
  return [
    ...lessons.map((id): Stop => ({ type: "lesson", id })),
    ...examples.map((id): Stop => ({ type: "example", id })),
    ...challenges.map((id): Stop => ({ type: "challenge", id })),
  ];
}
