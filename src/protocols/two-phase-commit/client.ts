/**
 * A client of two-phase commit: has the coordinator book or cancel a day at all participants at once, and looks at one
 * participant's free places by itself. A request is repeated under its number, by which the coordinator knows it.
 */
import { defineClient, drawAgain, happens, pick, type ClientConfig } from "#sdk";

export interface BookingClientConfig extends ClientConfig {
  readonly days: readonly string[];
  /** Share of looks, and of bookings among what is left, 0 to 1. */
  readonly reads: number;
  readonly bookings: number;
}

interface ClientState {
  readonly participants: readonly string[];
}

/** A client. `config` of its node is {@link BookingClientConfig}. */
export const bookingClient = defineClient<BookingClientConfig, ClientState>({
  initialState: ({ members }) => ({ participants: members["participant"] ?? [] }),
  nextOperation({ config: { days, reads, bookings } }, random) {
    const key = pick(drawAgain(random, 1), days);
    if (happens(drawAgain(random, 2), reads)) return { f: "read", key };
    return { f: happens(drawAgain(random, 3), bookings) ? "book" : "cancel", key };
  },
  firstTarget: ({ servers, participants, target }, { f }, random) =>
    f === "read" ? pick(drawAgain(random, 4), participants) : (servers[0] ?? target),
  selectableServers: (f, members) => members[f === "read" ? "participant" : "coordinator"] ?? [],
});
