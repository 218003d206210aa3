/** What the circle of players adds up to. */
import type { Listing, Player, Table } from "../../../../protocols/swim/table.ts";
import type { Hue } from "../../kit/index.ts";
import { ARROW_HUES } from "./hues.ts";
import { FEE } from "./Seat.tsx";

export const suspectOf = ({ list }: Player): Listing | undefined =>
  list.find(({ status }) => status === "suspect");

/** Returns the players that no one pinged, once every player's ping has arrived. */
export function unpickedIn({ players, hops }: Table): string[] {
  if (hops.length !== players.length || hops.some(({ kind }) => kind !== "ping")) return [];
  return players.map(({ id }) => id).filter((id) => hops.every(({ to }) => to !== id));
}

const counted = (count: number, noun: string): string =>
  `${count} ${noun}${count === 1 ? "" : "s"}`;

/** Returns at most two totals. Each has the color of the arrows that it counts, so it's also their key. */
export function summaryOf(
  { players, hops }: Table,
  isForChild: boolean,
): { text: string; hue: Hue }[] {
  const ofKind = (kind: string) => hops.filter((hop) => hop.kind === kind);
  if (ofKind("host").length > 0) {
    const hosts = ofKind("host").filter(({ from, to }) => from === to).length;
    const fees = FEE * players.reduce((sum, { rejoins }) => sum + rejoins, 0);
    return [
      { text: counted(hosts, "host"), hue: hosts === 1 ? "blue" : "bad" },
      ...(fees > 0 ? [{ text: `$${fees} in fees`, hue: "bad" } as const] : []),
    ];
  }
  const suspects = players.flatMap((player) => suspectOf(player)?.member ?? []);
  if (suspects[0]) {
    const survivors = players.filter(({ status }) => status !== "crashed").length;
    const label = isForChild ? `Wondering about ${suspects[0]}` : `Suspecting ${suspects[0]}`;
    return [{ text: `${label}: ${suspects.length} of ${survivors}`, hue: "warning" }];
  }
  const [requests, pings] = [ofKind("ping-req").length, ofKind("ping").length];
  const sent = counted(pings, isForChild ? "call" : "ping");
  if (requests === 0) return pings > 0 ? [{ text: sent, hue: ARROW_HUES.ping }] : [];
  return [
    { text: counted(requests, isForChild ? "helper" : "ping-req"), hue: ARROW_HUES["ping-req"] },
    {
      text: `${sent}, ${counted(ofKind("ack").length, isForChild ? "answer" : "ack")}`,
      hue: ARROW_HUES.ping,
    },
  ];
}
