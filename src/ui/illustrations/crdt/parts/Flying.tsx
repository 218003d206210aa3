/** Carries a copy's contents to the board that is about to merge them. */
import type { ReactNode } from "react";
import type { Copy, Item } from "../../../../protocols/crdt/party.ts";

export interface Flight {
  /** How far the message has come, from 0 to 1. */
  readonly progress: number;
  readonly receiver: Copy;
  /** The horizontal distance from the open letter to the receiver's board. */
  readonly offset: number;
}

/** Steps pause when a message is halfway, so its contents take off just after that. */
const TAKEOFF = 0.56;

/** Returns whether merging an item would change a copy. */
export function isNews({ text, by, count, isGone }: Item, { type, items }: Copy): boolean {
  return !items.some((own) => {
    if (type === "lww-register") return own.count > count || (own.count === count && own.by >= by);
    if (own.text !== text || own.by !== by) return false;
    if (type === "g-counter" || type === "pn-counter") return own.count >= count;
    return own.count === count && (own.isGone || !isGone);
  });
}

interface FlyingProps {
  readonly item: Item | undefined;
  readonly flight: Flight | undefined;
  /** Whether an item that the receiver doesn't need stays put instead of bouncing back. */
  readonly isOnlyNews?: boolean;
  /** How high an item that lands hops on its way. */
  readonly lift?: number;
  readonly children: ReactNode;
}

/** Draws an item in the air. It lands on the board if it's news there, and otherwise it bounces back. */
export function Flying({ item, flight, isOnlyNews = false, lift = 24, children }: FlyingProps) {
  if (!item || !flight || flight.progress <= TAKEOFF) return null;
  const lands = isNews(item, flight.receiver);
  if (!lands && isOnlyNews) return null;
  const time = (flight.progress - TAKEOFF) / (1 - TAKEOFF);
  const arc = Math.sin(Math.PI * time);
  // On a phone, the letter almost touches the board, so a bounce has to be short.
  const reach = Math.abs(flight.offset) > 150 ? 0.45 : 0.13;
  const x = flight.offset * (lands ? time : reach * arc);
  return (
    <g
      transform={`translate(${x} ${lands ? -lift * arc : 0})`}
      opacity={lands ? 1 : 0.5}
      pointerEvents="none"
    >
      {children}
    </g>
  );
}
