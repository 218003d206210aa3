/** The rules of the puzzle in which the learner trims a log of addresses. */
export const MOVES = [
  { day: "Mon", name: "Ann", city: "Oslo" },
  { day: "Tue", name: "Bob", city: "Rome" },
  { day: "Wed", name: "Cam", city: "Lima" },
  { day: "Thu", name: "Ann", city: "Bern" },
  { day: "Fri", name: "Cam", city: "Oslo" },
  { day: "Today", name: "Ann", city: "Lima" },
] as const;

export const CUSTOMERS = ["Ann", "Bob", "Cam"] as const;

/** The log has room for this many events. */
export const ROOM = 3;

/** Returns the address that a new subscriber ends up with, after it reads the events that weren't deleted. */
export const addressOf = (name: string, deleted: readonly number[]): string | null =>
  MOVES.findLast((one, i) => one.name === name && !deleted.includes(i))?.city ?? null;

export const isDelivered = (name: string, deleted: readonly number[]): boolean =>
  addressOf(name, deleted) === addressOf(name, []);
