/** Gives each passenger's booking the color of their shirt, and each server the color of its role. */
import { hueOf, type Hue } from "../../kit/index.ts";

/** The values whose colors are closest to the shirts. */
const INKS: Readonly<Record<string, string>> = { Alice: "3", Bob: "4" };

export const inkOf = (command: string): string => INKS[command] ?? command;

/** These commands have fixed colors. */
const HUES: Readonly<Record<string, Hue>> = {
  "no-op": "gray",
  "add D, E": "orange",
  Eve: "purple",
};

export const commandHue = (command: string): Hue => HUES[command] ?? hueOf(inkOf(command));

export const ROLE_HUES = {
  leader: "orange",
  candidate: "purple",
  follower: "blue",
  down: "gray",
} as const;

const OWNER_HUES = ["orange", "purple", "lime"] as const;

/** Returns the color of the server that owns a ballot, in a cluster of three. Ballot 0 has no owner. */
export const ballotHue = (ballot: number): Hue => OWNER_HUES[(ballot - 1) % 3] ?? "blue";

export const VERDICT_HUES = {
  chosen: "good",
  "not chosen": "gray",
  gap: "warning",
  "two values": "bad",
} as const;
