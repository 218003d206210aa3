import { createContext } from "react";
import type { Rename } from "../../sim/text/rename.ts";

/** Leaves text unchanged. Provide it around text whose words must not be taken for node IDs. */
export const asWritten: Rename = (text) => text;

/**
 * Provides the function that puts display names into all the text below it (see `named-jsx.ts`). On a touch screen, it
 * also changes “click” to “tap.”
 */
export const NamesContext = createContext<Rename>(asWritten);
