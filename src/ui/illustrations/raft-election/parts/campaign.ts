import type { Hue } from "../../kit/index.ts";

const HUES: Readonly<Record<string, Hue>> = { n1: "lime", n2: "cyan", n3: "indigo", n5: "green" };

/** Returns the color of a candidate's requests, its votes, and its ballot box. */
export const hueOfCampaign = (id: string): Hue => HUES[id] ?? "purple";
