import type { Manifest } from "../../worker/messages/manifest.ts";
import { WORKSHOP } from "../store/routes.ts";
import type { Panel } from "../store/slices/panels.ts";

interface PanelEntry {
  readonly id: Panel;
  readonly label: string;
}

const PANELS: readonly PanelEntry[] = [
  { id: "faults", label: "Faults" },
  { id: "settings", label: "Settings" },
  { id: "inspect", label: "Inspector" },
  { id: "verdicts", label: "Checks" },
  { id: "challenges", label: "Challenges" },
  { id: "search", label: "Counterexamples" },
];

/**
 * Returns the panels under “More tools,” in order. A recording of a real system gets only the Inspector and Checks
 * panels. A design has its own checks, challenges, and search. The Workshop has its own challenges, and its tests search.
 */
export function panelsFor(manifest: Manifest | null): readonly PanelEntry[] {
  if (manifest?.design)
    return PANELS.filter(({ id }) => id === "faults" || id === "settings" || id === "inspect");
  if (manifest?.scenario === WORKSHOP)
    return PANELS.filter(({ id }) => id !== "challenges" && id !== "search");
  return manifest?.recording
    ? PANELS.filter(({ id }) => id === "inspect" || id === "verdicts")
    : PANELS;
}
