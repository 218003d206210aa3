/** Gives each passenger's booking the color of their shirt. */
import { hueOf, type Hue } from "../../kit/index.ts";

/** The values whose colors are closest to the shirts. */
const INKS: Readonly<Record<string, string>> = { Alice: "3", Bob: "4" };

export const inkOf = (command: string): string => INKS[command] ?? command;

export const commandHue = (command: string): Hue =>
  command === "no-op" ? "gray" : hueOf(inkOf(command));
