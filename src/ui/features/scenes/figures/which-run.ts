import { createContext } from "react";

/** Says which of a scene's two runs is being drawn. A scene's only run is the top one. */
export const WhichRun = createContext<"top" | "bottom">("top");
