/** Plays TCP's three-way handshake against an enemy who captures some of its messages. */

/** How often each side sends its message before it gives up. Real TCP tries a few more times. */
const TRIES = 2;

export interface Trip {
  /** The message's name, which is unique within a handshake. */
  readonly name: string;
  readonly isFromClient: boolean;
  readonly isCaptured: boolean;
}

export interface Handshake {
  readonly trips: readonly Trip[];
  readonly isClientOpen: boolean;
  readonly isServerOpen: boolean;
}

/** The client repeats its request, the server repeats ack 1, and each ack 1 that arrives gets an ack 2. */
export function handshake(captured: readonly string[]): Handshake {
  const trips: Trip[] = [];
  const deliver = (message: string, isFromClient: boolean): boolean => {
    const name = trips.some((trip) => trip.name === message) ? `${message} again` : message;
    const isCaptured = captured.includes(name);
    trips.push({ name, isFromClient, isCaptured });
    return !isCaptured;
  };
  let [isRequested, isClientOpen, isServerOpen] = [false, false, false];
  for (let i = 0; i < TRIES && !isRequested; i++) isRequested = deliver("request", true);
  for (let i = 0; i < TRIES && isRequested && !isServerOpen; i++) {
    if (!deliver("ack 1", false)) continue;
    isClientOpen = true;
    isServerOpen = deliver("ack 2", true);
  }
  return { trips, isClientOpen, isServerOpen };
}
