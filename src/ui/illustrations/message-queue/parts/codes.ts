/** Who gets past a door that accepts each ticket code once, depending on what the code is made of. */

export const FIELDS = ["Buyer", "Order", "Time sent"] as const;
export type Field = (typeof FIELDS)[number];

/** The ticket holders, in the order that they reach the door. The friend's ticket is from a repeat of Ann's job. */
const HOLDERS = [
  { name: "Ann", seat: 0, Buyer: "Ann", Order: "#1", "Time sent": "7:01" },
  { name: "Friend", seat: 0, Buyer: "Ann", Order: "#1", "Time sent": "7:02" },
  { name: "Dad", seat: 1, Buyer: "Ann", Order: "#2", "Time sent": "7:05" },
  { name: "Ben", seat: 2, Buyer: "Ben", Order: "#1", "Time sent": "7:08" },
] as const;

export interface Arrival {
  readonly name: (typeof HOLDERS)[number]["name"];
  readonly seat: number;
  readonly code: readonly string[];
  readonly isInside: boolean;
}

export function arrivalsOf(chosen: readonly Field[]): Arrival[] {
  const fields = FIELDS.filter((field) => chosen.includes(field));
  const codes = HOLDERS.map((holder) => fields.map((field) => holder[field]));
  return HOLDERS.map(({ name, seat }, i) => ({
    name,
    seat,
    code: codes[i]!,
    isInside: codes.map(String).indexOf(String(codes[i])) === i,
  }));
}

/** Whether everyone with a paid seat got in, and no one else did. */
export const isFair = (arrivals: readonly Arrival[]): boolean =>
  arrivals.every(({ name, isInside }) => isInside === (name !== "Friend"));
