/**
 * A client of two-phase commit. It sends bookings and cancellations to the coordinator, and reads to a single
 * participant. A retry has the same request number, so the coordinator can recognize it.
 */
import { defineClient, drawAgain, happens, pick, type ClientConfig } from "#sdk";

export interface BookingClientConfig extends ClientConfig {
  readonly days: readonly string[];
  /** The fraction of requests that are reads. `bookings` is the fraction of the rest that are bookings. */
  readonly reads: number;
  readonly bookings: number;
}

interface ClientState {
  readonly participants: readonly string[];
}

/** A client. Its node's `config` must be a {@link BookingClientConfig}. */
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
