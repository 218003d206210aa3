import type { Airport, Desk } from "../../../../lessons/raft-reads/illustrations.ts";

/** Returns whether a board shows a city from before the confirmed show. A board that's ahead of that show isn't stale. */
export function isStale({ city, commitIndex }: Desk, { show, desks }: Airport): boolean {
  const bookings = desks.flatMap(({ log }) => log).filter(({ text }) => text === show);
  return city !== show && bookings.length > 0 && bookings.every(({ index }) => index > commitIndex);
}

/** Returns whether another server leads a later term than this one knows about. */
export const isDeposed = ({ term }: Desk, { desks }: Airport): boolean =>
  desks.some((other) => other.role === "leader" && other.term > term);

/** Returns whether a stale server's check made a client time out, instead of giving that client the wrong city. */
export const isWithheld = (desk: Desk, facts: Airport): boolean =>
  Boolean(desk.check) &&
  isStale(desk, facts) &&
  facts.clients.some(({ state }) => state === "failed") &&
  facts.clients.every(({ state }) => state !== "misled");

/** Returns whether a client's last words are about a booking that another one has replaced. */
export function isOldNews(
  { state, flewTo, says }: Airport["clients"][number],
  { show }: Airport,
): boolean {
  return state === "served" && !flewTo && show !== null && !says?.includes(show);
}

/** Returns how long ago the last heartbeat arrived, if the followers are waiting out their promises to a dead leader. */
export function silenceAt(time: number, { desks }: Airport): number | null {
  const starts = desks.flatMap(({ timer }) => (timer ? [timer.ends - timer.length] : []));
  // A server forgets its promise once an election starts, which ends the count.
  const isWaiting =
    desks.some(({ role }) => role === "down") &&
    desks.every(({ role, timer }) => role === "down" || (role !== "leader" && timer !== null));
  return isWaiting && starts.length > 0 ? time - Math.max(...starts) : null;
}
