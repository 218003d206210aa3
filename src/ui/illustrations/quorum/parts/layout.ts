/** Where the parts of the store go, from the people at the top to the street at the bottom. */
import type { Store } from "../../../../protocols/dynamo/pictures.ts";

/** Each layout's `arches` are the heights of links between replicas that are one to five columns apart. */
const FULL = {
  wide: {
    person: 66,
    top: 150,
    tall: 112,
    row: 30,
    rows: 3,
    street: 366,
    arches: [19, 50, 80, 110, 128],
  },
  narrow: {
    person: 44,
    top: 106,
    tall: 94,
    row: 26,
    rows: 2,
    street: 264,
    arches: [17, 38, 48, 58, 80],
  },
};
/** On a phone, Carol stands right above the replicas, so their links have to pass under her name. */
const ARCHES_UNDER_CAROL = [13, 26];
/** On a phone, the lab has a note where the street would be. */
const LAB = {
  wide: {
    person: 66,
    top: 162,
    tall: 112,
    row: 29,
    rows: 3,
    street: 372,
    arches: [19, 48, 60, 70],
  },
  narrow: {
    person: 44,
    top: 126,
    tall: 94,
    row: 26,
    rows: 3,
    street: null,
    arches: [15, 36, 42, 48],
  },
};
/** One of two stacked runs has room for only the replicas and their quorums. */
const STACKED = {
  person: 0,
  top: 34,
  tall: 84,
  row: 26,
  rows: 2,
  street: null,
  arches: [11, 21, 21, 21],
};

export function layOut(
  { clients, copies, lab, trips }: Store,
  width: number,
  height: number,
  isRolePlay: boolean,
) {
  const isWide = width > 500;
  const parts = height < 250 ? STACKED : (lab ? LAB : FULL)[isWide ? "wide" : "narrow"];
  const [left, right] = isWide
    ? [132, width - 84]
    : [lab ? 72 : 80, width - (copies.length > 3 ? 4 : 8)];
  const step = (right - left) / copies.length;
  const columnOf = (id: string): number => copies.findIndex((copy) => copy.id === id);
  // The learner's replica has a label under it.
  const lift = isRolePlay ? 14 : 0;
  const edge = 0.7 * parts.person;
  const people: Readonly<Record<string, number>> = {
    c1: edge,
    c2: width - edge,
    c3: (isWide ? 0.62 : lab ? 0.5 : 0.52) * width,
  };
  return {
    ...parts,
    ...{ width, height, isWide, left, right, step, columnOf, isLab: lab !== undefined },
    trips,
    /** The replicas that a coordinator asks first. */
    ids: copies.flatMap(({ id, isStandIn }) => (isStandIn ? [] : id)),
    top: parts.top - lift,
    arches: parts === FULL.narrow && clients.length > 2 ? ARCHES_UNDER_CAROL : parts.arches,
    /** Where the first quorum's tray begins. */
    trays: parts.top + parts.tall + 6,
    /** The width of a replica. */
    body: Math.min(112, step - 8),
    xOf: (id: string): number => people[id] ?? left + (columnOf(id) + 0.5) * step,
  };
}

export type Layout = ReturnType<typeof layOut>;
