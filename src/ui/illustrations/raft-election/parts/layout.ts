/** Where the parts of the hall go. */
import type { Cluster, Server } from "../../../../lessons/raft-election/pictures.ts";

/** The seating, which keeps each side of a partition, and each candidate's voters, together. */
const FIVE = ["n3", "n4", "n5", "n1", "n2"];
const THREE = ["n1", "n3", "n2"];

const WIDE = { top: 176, tall: 112, floor: 322, arc: 25 };
const NARROW = { top: 126, tall: 94, floor: 243, arc: 15 };
/** One of two stacked runs has no room for Alice or for messages. */
const STACKED = { top: 22, tall: 72, floor: 100, arc: 0 };

/** Lays out the hall. The servers for which `isFar` is true sit farthest from Alice. */
export function layOut(
  { servers }: Cluster,
  width: number,
  height: number,
  isFar: (id: string) => boolean,
) {
  const isWide = width > 500;
  const seating = servers.length === 3 ? THREE : FIVE;
  const seated: readonly Server[] = servers.toSorted(
    (a, b) =>
      Number(isFar(a.id)) - Number(isFar(b.id)) || seating.indexOf(a.id) - seating.indexOf(b.id),
  );
  const step = (width - (isWide ? 20 : 2)) / seated.length;
  const seatOf = (id: string): number => seated.findIndex((server) => server.id === id);
  return {
    ...(height < 250 ? STACKED : isWide ? WIDE : NARROW),
    ...{ width, height, isWide, seated, step, seatOf },
    /** The width of a server. */
    body: Math.min(108, step - 8),
    /** How many votes make a majority. */
    needed: Math.floor(seated.length / 2) + 1,
    xOf: (id: string): number => width / 2 + (seatOf(id) - (seated.length - 1) / 2) * step,
  };
}

export type Layout = ReturnType<typeof layOut>;

/** Returns the city of the last booking in a server's log. */
export const cityOf = ({ log }: Server): string | null =>
  log.findLast(({ city }) => city !== null)?.city ?? null;

export const roleOf = ({ role }: Server): string => (role === "preCandidate" ? "asking" : role);
