/** Where things are in the players' room. */
import type { Desk, Room } from "../../../../protocols/peer-to-peer/pictures.ts";

/** Returns the room's measurements. A short picture, for two runs together, has no floor. */
export function layOut(width: number, height: number, desks: number) {
  const isWide = width > 500;
  const isShort = height < 250;
  const [tile, columns, rows] = isWide ? [29, 4, 2] : [20, 3, 3];
  const top = isShort ? (isWide ? 66 : 54) : (isWide ? 0.33 : 0.26) * height;
  const screen = { width: columns * tile + (isWide ? 12 : 8), height: rows * tile + 12 };
  const person = isShort ? 0 : isWide ? 76 : 44;
  const desk = top + screen.height + (isShort ? 4 : 12);
  const pitch = width / desks;
  return {
    width,
    height,
    isWide,
    isShort,
    tile,
    columns,
    screen,
    person,
    pitch,
    /** The top of the screens, the top of the desks, and the top of the floor. */
    top,
    desk,
    floor: isShort ? height : desk + person + (isWide ? 34 : 24),
    xOf: (index: number) => (index + 0.5) * pitch,
  };
}

export type Layout = ReturnType<typeof layOut>;

/** Counts a chunk's copies on the running peers. It's lost if no running node has it and it isn't in flight. */
export function stockOf({ desks, uploads }: Room, chunk: number) {
  const holders = desks.filter(({ isDown, chunks }) => !isDown && chunks.includes(chunk));
  return {
    copies: holders.filter(({ isServer }) => !isServer).length,
    isLost: holders.length === 0 && !uploads.some((one) => one.isSent && one.chunk === chunk),
  };
}

/** Returns whether a chunk still exists, but only on the computers of free riders. */
export function isWithheld(room: Room, chunk: number): boolean {
  const sharers = { ...room, desks: room.desks.filter(({ isRider }) => !isRider) };
  return stockOf(sharers, chunk).isLost && !stockOf(room, chunk).isLost;
}

/** Returns whether a player needs a chunk that is lost, or that only free riders have. */
export const isStranded = (room: Room, { chunks }: Desk): boolean =>
  numbersTo(room.size).some(
    (n) => !chunks.includes(n) && (stockOf(room, n).isLost || isWithheld(room, n)),
  );

export const numbersTo = (count: number) => Array.from({ length: count }, (_, i) => i + 1);
