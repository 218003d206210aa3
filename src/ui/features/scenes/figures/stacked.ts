import { createContext } from "react";

/** Whether the lesson's text is below the canvas, as on a phone, instead of beside it. */
export const Stacked = createContext(false);
