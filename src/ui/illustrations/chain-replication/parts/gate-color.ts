import { hueOf, type Hue } from "../../kit/index.ts";

/** Returns the value whose color a gate uses. Gate 12's own color is green, which would look like a verdict. */
export const colorKeyOf = (gate: string): string => (gate === "12" ? "10" : gate);

export const hueOfGate = (gate: string): Hue => hueOf(colorKeyOf(gate));
