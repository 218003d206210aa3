/** The rules of the boarding puzzle, in which every round trip uses up some of the time before takeoff. */

export const PASSENGERS = ["Alice", "Bob", "Eve", "Cy"];

/** The number of round trips before takeoff. */
export const TRIPS = 6;

/** Leader A crashes after this many bookings, and B misses the last of them. */
const CRASH = 2;

export type Phase = 1 | 2;

export interface Boarding {
  /** The passenger whom each trip booked, or null for a phase 1. */
  readonly trips: readonly (string | null)[];
  readonly seated: readonly string[];
  readonly leader: "A" | "B";
  readonly hasPromises: boolean;
  /** The passenger whose chosen booking was overwritten. */
  readonly bumped: string | null;
}

/** Server A has already run phase 1, as it did in the story. */
export const START: Boarding = {
  trips: [null],
  seated: [],
  leader: "A",
  hasPromises: true,
  bumped: null,
};

export const isOver = ({ trips, bumped }: Boarding): boolean =>
  bumped !== null || trips.length === TRIPS;

export const isWon = ({ seated }: Boarding): boolean => seated.length === PASSENGERS.length;

export function send(old: Boarding, phase: Phase): Boarding {
  if (phase === 1) return { ...old, trips: [...old.trips, null], hasPromises: true };
  const name = PASSENGERS[old.seated.length]!;
  const next = { ...old, trips: [...old.trips, name], seated: [...old.seated, name] };
  if (!old.hasPromises)
    return { ...next, seated: old.seated.with(-1, name), bumped: old.seated.at(-1)! };
  return next.seated.length === CRASH ? { ...next, leader: "B", hasPromises: false } : next;
}

/** Returns the passenger whose booking the new leader proposes again on the trip that books `name`, if any. */
export const adoptedWith = (
  { hasPromises }: Boarding,
  name: string | null | undefined,
): string | null => (hasPromises && name === PASSENGERS[CRASH] ? PASSENGERS[CRASH - 1]! : null);

/** Says what the latest trip did. */
export function newsOf(boarding: Boarding): string {
  const { trips, seated, leader, hasPromises, bumped } = boarding;
  const last = trips.at(-1);
  if (bumped)
    return `B never asked, so it put ${last} in ${bumped}’s slot.\n${bumped} loses his seat!`;
  if (isWon(boarding))
    return `All aboard in ${TRIPS} round trips!\nPlain Paxos would need ${2 * PASSENGERS.length}.`;
  if (isOver(boarding)) return "The plane left too soon!\nWhich phase 1 could you have skipped?";
  if (!hasPromises) return `${last} is booked, but B missed it.\nNow A crashes, and B takes over!`;
  const adopted = adoptedWith(boarding, last);
  if (adopted) return `B proposed ${adopted} again and booked ${last}.\nWhat does B send next?`;
  if (last) return `${last} is booked.\nWhat does ${leader} send next?`;
  if (trips.length === 1) return "A ran phase 1 and has its promises.\nWhat does it send next?";
  return leader === "B" && trips.at(-2) === seated[CRASH - 1]
    ? `B learns about ${seated.at(-1)}’s booking,\nso its next phase 2 must propose it again.`
    : `${leader} already had promises for every slot.\nThat trip booked no one.`;
}
