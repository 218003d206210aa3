/**
 * A miniature proof-of-work puzzle for the close-ups. A hash has four decimal digits, and one in a hundred wins. The
 * simulation draws the time at which a block is found, and this file then searches for a nonce that seals that block.
 */
import { fingerprint } from "#sdk";
import type { Block } from "./messages.ts";

const TARGET = 100;

interface Ticket {
  readonly nonce: number;
  readonly hash: string;
}

/** Returns the four-digit hash of a block's contents and a nonce. */
export function hashOf(contents: string, nonce: number): string {
  return String((fingerprint(`${contents} ${nonce}`) >>> 0) % 10_000).padStart(4, "0");
}

export const isWinner = (hash: string): boolean => Number(hash) < TARGET;

function search(contents: string, first: number, shouldWin: boolean): Ticket {
  let nonce = first;
  while (isWinner(hashOf(contents, nonce)) !== shouldWin) nonce++;
  return { nonce, hash: hashOf(contents, nonce) };
}

/** Returns the first nonce that puts a block's hash below the target. A block's ID stands for its contents. */
export const winningTicket = ({ id }: Block): Ticket => search(id, 0, true);

/** Returns the first nonce, starting at `tries`, that misses the target. */
export const losingTicket = (contents: string, tries: number): Ticket =>
  search(contents, tries, false);
