/** The paths that links and messages take through the hall. */
import type { Point, Traveler } from "../../kit/index.ts";
import type { Layout } from "./layout.ts";

/** How high an arch rises, by the number of seats that it spans. */
const RISES = { wide: [0, 18, 40, 64, 88], narrow: [0, 14, 24, 37, 50] };

/** Returns the arch between two servers, or the line between Alice and a server. */
export function routeOf(a: string, b: string, { xOf, seatOf, top, isWide, enclosure }: Layout) {
  const alice: Point = isWide ? [62, 100] : [32, 60];
  const span = seatOf(a) < 0 || seatOf(b) < 0 ? 0 : seatOf(b) - seatOf(a);
  const [side, seats] = [Math.sign(span), Math.abs(span)];
  const roofed = enclosure?.hasRoof ? enclosure.ids : [];
  const isIndoors = roofed.includes(a) || roofed.includes(b);
  const isOverRoof = !isIndoors && roofed.some((id) => xOf(a) < xOf(id) !== xOf(b) < xOf(id));
  // An arch between neighbors ends beside the crowns, and longer ones end above them.
  const inset = side * (seats === 1 ? (isWide ? 22 : 8) : 3 * (4 - seats));
  const lift = seats > 1 ? 19 : isWide || isIndoors ? 5 : 14;
  const usual = RISES[isWide ? "wide" : "narrow"][Math.min(4, seats)]!;
  const rise = isOverRoof ? Math.max(usual, isWide ? 56 : 36) : usual;
  const port = (id: string): Point =>
    seatOf(id) < 0 ? alice : [xOf(id) + (id === a ? inset : -inset), top - lift];
  return { from: port(a), to: port(b), bend: side * rise };
}

/** Returns where a delivered message rests, in a row on top of the server that received it. */
export function landingOf(
  message: Traveler,
  messages: readonly Traveler[],
  { xOf, seatOf, top, isWide }: Layout,
): Point {
  // The nearest senders get the ends of the row, so that the trails don't cross.
  const rank = ({ from, to }: Traveler): number => 1 / (seatOf(from) - seatOf(to));
  const row = messages
    .filter(({ to, fate }) => to === message.to && fate === "arrived")
    .toSorted((a, b) => rank(a) - rank(b));
  const place = row.indexOf(message) - (row.length - 1) / 2;
  return [xOf(message.to) + place * (isWide ? 27 : 17), top - (isWide ? 15 : 10)];
}
