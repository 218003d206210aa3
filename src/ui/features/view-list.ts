import type { DrawerTab } from "../store/slices/panels.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import { usePage } from "../components/lab-context.ts";

interface View {
  readonly id: DrawerTab;
  readonly label: string;
}

/** Returns the drawer's views that this run has, in order. */
export function viewsFor(manifest: Manifest | null): readonly View[] {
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

/** Returns the open run's views and the chosen one. A run that lacks the chosen view shows the event log. */
export function useViews(): { readonly views: readonly View[]; readonly chosen: DrawerTab } {
  const views = viewsFor(usePage((page) => page.manifest));
  const drawer = usePage((page) => page.drawer);
  return { views, chosen: views.some(({ id }) => id === drawer) ? drawer : "events" };
}
