/** The rules of the puzzle in which the learner packs a call that has a pointer as its argument. */
type Memory = Readonly<Record<number, string>>;

/** What each computer keeps at each address. */
export const PHONE: Memory = { 6: "WALL-E", 7: "Jaws" };
export const SERVER: Memory = { 6: "Frozen", 7: "Cars" };

/** The address that the app passes to its stub. */
export const POINTER = 7;

/** A packed argument is an address or a movie's title. */
export type Argument = number | string;

/** Returns the movie that the server sells a ticket for. It can look up an address only in its own memory. */
export const movieFor = (argument: Argument): string =>
  typeof argument === "number" ? SERVER[argument]! : argument;

export const isRightMovie = (movie: string): boolean => movie === PHONE[POINTER];
