/** Finds the seats that a partition's wall encloses. */

export type IsCut = (from: string, to: string) => boolean;

export interface Enclosure {
  /** The servers behind the wall, which sit next to each other. */
  readonly ids: readonly string[];
  /** Whether the wall goes over them. Otherwise, it's one tall wall on their left. */
  readonly hasRoof: boolean;
}

/** Returns the neighbors that are cut off from every other server, if one wall can enclose them. */
export function enclosureOf(seats: readonly string[], isCut: IsCut): Enclosure | undefined {
  const options = [
    ...seats.slice(1).map((_, i) => ({ ids: seats.slice(i + 1), hasRoof: false })),
    // A roof is too low for the arches between three servers.
    ...seats.flatMap((_, i) => [1, 2].map((n) => ({ ids: seats.slice(i, i + n), hasRoof: true }))),
  ].filter(
    ({ ids }) =>
      ids.length < seats.length &&
      seats.every((a) => ids.includes(a) || ids.every((b) => isCut(a, b) && isCut(b, a))),
  );
  // Alice stands outside the wall, so it goes around the servers that she can't reach if possible.
  return options.find(({ ids }) => ids.every((id) => isCut("c1", id))) ?? options[0];
}
