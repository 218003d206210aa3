import type { DrawerTab } from "../store/slices/panels.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import { usePage } from "../components/lab-context.ts";
import { usePseudocode } from "./pseudocode/use-pseudocode.ts";

interface View {
  readonly id: DrawerTab;
  readonly label: string;
}

/** Returns the views available for this run, such as the event log and the space-time diagram, in tab order. */
export function viewsFor(manifest: Manifest | null): readonly View[] {
  // A design sends too many messages for the diagrams.
  if (manifest?.design)
    return [
      { id: "script", label: "Script" },
      { id: "events", label: "Event log" },
      { id: "chart", label: "State machine" },
    ];
  return [
    ...(manifest?.dashboard ? [{ id: "dashboard", label: "Dashboard" } as const] : []),
    { id: "spacetime", label: "Space-time diagram" },
    { id: "events", label: "Event log" },
    { id: "history", label: "Client history" },
    { id: "state", label: "Node state" },
    ...(manifest?.recording ? [] : [{ id: "chart", label: "State machine" } as const]),
    { id: "sequence", label: "Sequence diagram" },
    ...(manifest?.plots ? [{ id: "plots", label: "Charts" } as const] : []),
  ];
}

/**
 * Returns the views available for the open run, and the selected one. If the selected view isn't available for this
 * run, the event log is selected instead, or a design's script.
 */
export function useViews(): { readonly views: readonly View[]; readonly chosen: DrawerTab } {
  const views: readonly View[] = [
    ...viewsFor(usePage((page) => page.manifest)),
    ...(usePseudocode() ? [{ id: "pseudocode", label: "Pseudocode" } as const] : []),
  ];
  const drawer = usePage((page) => page.drawer);
  const usual = views[0]!.id === "script" ? "script" : "events";
  return { views, chosen: views.some(({ id }) => id === drawer) ? drawer : usual };
}
