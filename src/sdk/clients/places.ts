import type { NodeId, Operation } from "../../sim/behavior.ts";

/** The values that clients write by themselves. They're short enough to fit inside a replica on a phone. */
const PLACES = `Park Zoo Lake Cafe Gym Pier Mall Farm Pool Rink Hill Barn Cave Dock Fair Pond
  Camp Deli Inn Bay Dam Fort Mill Yard Spa Club Bank Cove Port Hall Lawn Shop
  Oslo Rome Lima Bern Kyiv Riga Doha Nice Bali Fiji Maui Reno Waco Cork York Bonn
  Baku Pisa Graz Lyon Kobe Pune Goa Rio Cuba Peru Iowa Utah Ohio Guam Laos Mali`.split(/\s+/);

/** The cities and countries among the places, apart from the first three, which the lessons' scripts use. */
const DESTINATIONS = PLACES.slice(PLACES.indexOf("Bern"));

const INITIALS = "BCDFGHKLMNPRST";
const MIDDLES = "al el ar or an en in ol".split(" ");
const ENDINGS = "ton by den ley ver don low ham".split(" ");

/**
 * Returns a different name for each index from 0 up: first the given `names`, and then 896 that suit a town or a person,
 * such as `Dalton` and `Kelby`. Those have at most six letters. After them, they repeat with a number.
 */
export function nameAt(names: readonly string[], index: number): string {
  if (index < names.length) return names[index]!;
  const n = index - names.length;
  const digit = (place: number): number => Math.floor(n / place);
  const [initial, round] = [n % 14, digit(14 * 8 * 8)];
  // Each part also advances with the parts before it, so that consecutive names don't look alike.
  const middle = MIDDLES[(initial + digit(14)) % 8];
  const ending = ENDINGS[(3 * initial + 2 * digit(14) + digit(14 * 8)) % 8];
  return `${INITIALS[initial]}${middle}${ending}${round === 0 ? "" : round + 1}`;
}

/** Returns a different place for each index from 0 up. */
export const placeAt = (index: number): string => nameAt(PLACES, index);

/** Works like `placeAt`, but returns only towns, cities, and countries, starting with `Bern`. */
export const destinationAt = (index: number): string => nameAt(DESTINATIONS, index);

/**
 * A value for `LabGuide.requests`. With it, clicking a client writes a city to x, clicking again reads it, and so on.
 * Client c1 uses different cities than the others.
 */
export const cityRequests = {
  c1: ["Oslo", "Rome", "Cairo", "Tokyo"].flatMap((city) => [`write x ${city}`, "read x"]),
  "*": ["Lima", "Paris", "Delhi", "Quito"].flatMap((city) => [`write x ${city}`, "read x"]),
};

/**
 * Gives a write a place as its value, and returns any other operation unchanged. The place is unique for each operation
 * `number` of the clients c1, c2, and c3. The first ones are cities that the lessons' scripts don't use.
 */
export function withPlace(operation: Operation, number: number, client: NodeId): Operation {
  if (operation.f !== "write") return operation;
  const offset = PLACES.indexOf("Bern") + Number(client.slice(1)) - 1;
  return { ...operation, value: placeAt(offset + 3 * (number - 1)) };
}
