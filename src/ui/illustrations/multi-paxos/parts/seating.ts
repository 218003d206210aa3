/** This file compares a server's seating chart with what the passengers were told. */
import type { Desk } from "../../../../protocols/multi-paxos/airport.ts";

interface Booking {
  readonly id: string;
  readonly name: string;
  readonly isConfirmed: boolean;
}

export interface Seating extends Booking {
  readonly state: "empty" | "seated" | "missing";
}

/** Returns each passenger's seat on one chart. A seat stays empty until its booking is confirmed. */
export const seatsOn = ({ chart }: Pick<Desk, "chart">, bookings: readonly Booking[]): Seating[] =>
  bookings.map((booking) => {
    if (!booking.isConfirmed) return { ...booking, state: "empty" };
    const isListed = chart.some(({ passenger }) => passenger === booking.name);
    return { ...booking, state: isListed ? "seated" : "missing" };
  });
