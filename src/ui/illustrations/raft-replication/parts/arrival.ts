/** This helper tells how the band's trip ended. */
import type { Tour, TourClient } from "../../../../protocols/raft/tour.ts";

export interface Arrival {
  readonly city: string;
  readonly client: TourClient;
  /** Whether the confirmed show is in another city. */
  readonly isAstray: boolean;
}

/** Returns where a read has sent someone in the band. A flight to the wrong city outweighs a flight to the right one. */
export function arrivalOf({ show, clients }: Pick<Tour, "show" | "clients">): Arrival | null {
  const astray = clients.find(({ flewTo, state }) => flewTo !== show && state === "misled");
  const client = astray ?? clients.find(({ flewTo }) => flewTo === show);
  return client?.flewTo ? { city: client.flewTo, client, isAstray: client === astray } : null;
}
