/** Where the parts of the hall go. */
import type { Hall, Server } from "../../../../lessons/raft-election/pictures.ts";

/** Of three servers, the learner's sits in the middle. Five sit in alphabetical order. */
const THREE = ["n1", "n3", "n2"];

const WIDE = { top: 158, tall: 142, floor: 330, arc: 26 };
const NARROW = { top: 108, tall: 116, floor: 246, arc: 13 };
/** One of two stacked runs has no room for Alice or for messages. */
const STACKED = { top: 22, tall: 72, floor: 100, arc: 0 };

/** Lays out the hall. The servers for which `isFar` is true sit farthest from Alice. */
export function layOut(
  { servers, first }: Hall,
  width: number,
  height: number,
  isFar: (id: string) => boolean,
  isForChild: boolean,
) {
  const isWide = width > 500;
  const seating: readonly (string | undefined)[] = servers.length === 3 ? THREE : [first];
  const rank = (id: string): number =>
    seating.includes(id) ? seating.indexOf(id) : seating.length;
  const seated: readonly Server[] = servers.toSorted(
    (a, b) => Number(isFar(a.id)) - Number(isFar(b.id)) || rank(a.id) - rank(b.id),
  );
  // An animal's head sticks out to the left of its seat.
  const indent = isForChild && !isWide ? 12 : 0;
  const step = (width - indent - (isWide ? 20 : indent / 2 + 2)) / seated.length;
  const seatOf = (id: string): number => seated.findIndex((server) => server.id === id);
  return {
    ...(height < 250 ? STACKED : isWide ? WIDE : NARROW),
    ...{ width, height, isWide, seated, step, seatOf },
    /** The width of a server. */
    body: Math.min(116, step - 8),
    /** How many votes make a majority. */
    needed: Math.floor(seated.length / 2) + 1,
    xOf: (id: string): number =>
      (width + indent) / 2 + (seatOf(id) - (seated.length - 1) / 2) * step,
  };
}

export type Layout = ReturnType<typeof layOut>;

/** Returns the city of the last booking in a server's log. */
export const cityOf = ({ log }: Server): string | null =>
  log.findLast(({ city }) => city !== null)?.city ?? null;

export const roleOf = ({ role }: Server): string => (role === "preCandidate" ? "asking" : role);
