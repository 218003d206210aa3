/** These functions choose the trips that the race draws as solid arrows. */
import type { Race } from "../../../../protocols/lamport-clocks/banks.ts";

export type Trip = Pick<Race["flights"][number], "from" | "to" | "operation" | "sent" | "arrives">;
type Move = Pick<Trip, "from" | "operation" | "sent">;

/** Returns each update's first trip over each link. A slow link causes a resend, which changes no balance. */
export function firstTrips<T extends Trip>(flights: readonly T[]): T[] {
  const updates = flights.filter(({ operation }) => operation !== null);
  return updates.filter(
    (one) => one === updates.find(({ from, to }) => from === one.from && to === one.to),
  );
}

/** Returns the trips that these updates will make over these links. */
export const plannedTrips = (moves: readonly Move[], links: NonNullable<Race["links"]>): Trip[] =>
  moves.flatMap((move) =>
    links
      .filter(({ from }) => from === move.from)
      .map(({ to, delay }) => ({ ...move, to, arrives: move.sent + delay })),
  );

/** Returns whether a trip takes more than twice as long as the fastest link would. */
export const isSlow = ({ sent, arrives }: Trip, links: Race["links"]): boolean =>
  links?.some(({ delay }) => arrives - sent > 2 * delay) ?? false;
