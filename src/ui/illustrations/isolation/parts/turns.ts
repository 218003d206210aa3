/** Two small models in which the learner picks whose step runs next. In both, Ann is 0 and Bob is 1. */
export type Turns = readonly number[];

export const stepsTaken = (turns: Turns, side: number): number =>
  turns.filter((one) => one === side).length;

/** Returns the doctors who wrote a row, oldest first. Each writes row 0 and then row 1. */
export const writersOf = (turns: Turns, row: number): Turns =>
  turns.filter((side, i) => stepsTaken(turns.slice(0, i), side) === row);

export interface Ticket {
  /** The doctor's timestamp, or 0 before the first step. */
  readonly number: number;
  readonly state: "new" | "ready" | "stays" | "off" | "aborted";
}

/** Runs timestamp ordering. A doctor's first step takes a number and reads both rows, and the second signs off. */
export function ticketsAfter(turns: Turns): readonly Ticket[] {
  const tickets: Ticket[] = [0, 1].map(() => ({ number: 0, state: "new" }));
  for (const side of turns) {
    const [own, other] = [tickets[side]!, tickets[1 - side]!];
    tickets[side] =
      own.state === "new"
        ? { number: other.number + 1, state: other.state === "off" ? "stays" : "ready" }
        : { ...own, state: other.number > own.number ? "aborted" : "off" };
  }
  return tickets;
}
